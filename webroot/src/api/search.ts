import { getJson, send } from './http'

export type SearchMode = 'words' | 'meaning' | 'hybrid'
export type FilterType = 'time' | 'kind' | 'person' | 'place' | `${'' | 'not-'}${'subject' | 'label' | 'has'}`

/** Part of a text in UTF-16 code units, without its end. */
export type Span = [start: number, end: number]

/** The parameters of /api/search. */
export interface SearchRequest {
  q: string
  zone: string
  parse: boolean
  mode?: SearchMode | undefined
  sort?: 'newest' | 'oldest' | undefined
  kind?: string | undefined
  person?: string | undefined
  place?: string | undefined
  from?: string | undefined
  to?: string | undefined
  like?: string | undefined
  limit?: number
  after?: string
  days?: boolean
}

/** One result. The source `lake` marks a derived place, a trip or the user's own note. */
export interface Hit {
  id: string
  kind: string
  source: string
  time: string | null
  date: string | null
  title: string
  snippet: string
  cancelled?: boolean
  title_highlights: Span[]
  highlights: Span[]
  match: 'words' | 'meaning' | 'both' | 'filter'
  person?: string
  town?: string
  country?: string
  place_id?: string
}

/** A filter recognised in the query; `start` and `end` locate its words there. */
export interface ParsedFilter {
  type: FilterType
  value: string
  start: number
  end: number
}

export interface SearchResponse {
  results: Hit[]
  next: string | null
  mode: SearchMode
  total: number
  counts: { kinds: Record<string, number>; years: Record<string, number>; days?: string[] }
  text: string
  filters: ParsedFilter[]
  unknown_operators?: string[]
  corrections: { word: string; suggestion: string }[]
  notice?: string
  indexing: boolean
}

/** The whole text of a result. */
export interface SearchRecord {
  id: string
  kind: string
  source: string
  time: string | null
  title: string
  text: string
  people: string[]
  links: string[]
}

export interface SearchStatus {
  pending: number
  words: { indexed: number; pending: number; problem?: string }
  meaning: { state: 'on' | 'off' | 'disabled' | 'unavailable'; reason?: string; model: string; languages: string[]; embedded: number; pending: number }
}

/** Longer query strings are sent as a body, because servers and proxies limit the length of a URL. */
const MAX_QUERY_STRING = 2000

const JSON_BODY = { 'content-type': 'application/json' }

export async function search(request: SearchRequest, signal: AbortSignal): Promise<SearchResponse> {
  const given = Object.entries(request).filter(([, value]) => value !== undefined && value !== '')
  const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString()
  if (query.length <= MAX_QUERY_STRING) return getJson(`/api/search?${query}`, signal)
  const response = await send('/api/search', { method: 'POST', headers: JSON_BODY, body: JSON.stringify(Object.fromEntries(given)), signal })
  return (await response.json()) as SearchResponse
}

export const searchRecord = (id: string, signal: AbortSignal) => getJson<SearchRecord>(`/api/search/record?${new URLSearchParams({ id })}`, signal)

export const searchStatus = (signal: AbortSignal) => getJson<SearchStatus>('/api/search/status', signal)

export const setMeaning = async (meaning: boolean): Promise<SearchStatus> =>
  (await (await send('/api/search/settings', { method: 'PUT', headers: JSON_BODY, body: JSON.stringify({ meaning }) })).json()) as SearchStatus
