import type { Schemas } from '../schema'
import { getJson, putJson, send } from './http'
import { readJson } from './json'

export type SearchMode = Schemas['SearchMode']
export type FilterType = ParsedFilter['type']
export type Span = Schemas['Highlights'][number]
export type Hit = Schemas['SearchResult']
export type ParsedFilter = SearchResponse['filters'][number]
export type SearchResponse = Schemas['SearchResults']
export type ImmichResults = Schemas['ImmichResults']
export type SearchRecord = Schemas['SearchRecord']
export type SearchModels = Schemas['SearchModels']
export type SearchModel = SearchModels['models'][number]
/** Only an API key gets the status without its counts. */
export type SearchStatus = Schemas['SearchStatus'] & { words: { indexed: number }; meaning: { embedded: number }; photos: { embedded: number } }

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
  answer?: boolean
  wait?: boolean | undefined
}

/** Longer query strings are sent as a body, because servers and proxies limit the length of a URL. */
const MAX_QUERY_STRING = 2000

const JSON_BODY = { 'content-type': 'application/json' }

/** The results come without quotes, which would delay them. */
export async function search(request: SearchRequest, signal: AbortSignal): Promise<SearchResponse> {
  const given = Object.entries({ ...request, quotes: false }).filter(([, value]) => value !== undefined && value !== '')
  const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString()
  if (query.length <= MAX_QUERY_STRING) return getJson(`/api/search?${query}`, signal)
  const response = await send('/api/search', { method: 'POST', headers: JSON_BODY, body: JSON.stringify(Object.fromEntries(given)), signal })
  return (await readJson(response)) as SearchResponse
}

/** The photos that show the subject of a search, according to Immich. */
export async function searchImmich({ q, zone, parse, kind, person, place, from, to }: SearchRequest, limit: number, signal: AbortSignal): Promise<ImmichResults> {
  const language = document.documentElement.lang.split('-')[0]
  const body = JSON.stringify({ q, zone, parse, kind, person, place, from, to, limit, language })
  return (await (await send('/api/search/immich', { method: 'POST', headers: JSON_BODY, body, signal })).json()) as ImmichResults
}

export const searchRecord = (id: string, signal: AbortSignal) => getJson<SearchRecord>(`/api/search/record?${new URLSearchParams({ id })}`, signal)

export const searchStatus = (signal: AbortSignal) => getJson<SearchStatus>('/api/search/status', signal)

export const setMeaning = async (meaning: boolean): Promise<SearchStatus> =>
  (await (await send('/api/search/settings', { method: 'PUT', headers: JSON_BODY, body: JSON.stringify({ meaning }) })).json()) as SearchStatus

/** Only the administrator may list and change the models. */
export const listModels = () => getJson<SearchModels>('/api/search/models')

export const chooseModel = (name: string) => putJson<SearchModels>('/api/search/model', { name })

const changeModel = async (method: string, name: string, suffix = '') =>
  (await (await send(`/api/search/models/${encodeURIComponent(name)}${suffix}`, { method })).json()) as SearchModels

export const downloadModel = (name: string) => changeModel('POST', name, '/download')

export const cancelDownload = (name: string) => changeModel('DELETE', name, '/download')

export const removeModel = (name: string) => changeModel('DELETE', name)
