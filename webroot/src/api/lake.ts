import type { ResponseOf, Schemas } from '../schema'
import { ApiError, getJson, postJson, secret, send } from './http'
import type {
  Bin, Bounds, Browser, Correction, Day, DayCount, DiaryDay, Entry, Granularity, Health, ImportId, ImportList, Kind, Overview, Place, Rereadable, Session, Source, Summary, Table, UnassignedDay, WatchedFolder,
} from './types'
import { w } from '../words'

/** A query string with its `?`, without the values that are missing or empty. */
export const query = (values: Record<string, string | number | undefined>): string => {
  const q = new URLSearchParams()
  for (const [k, v] of Object.entries(values)) if (v !== undefined && v !== '') q.set(k, String(v))
  const s = q.toString()
  return s ? `?${s}` : ''
}

interface Period {
  from?: string | undefined
  to?: string | undefined
}

export const session = () => getJson<Session>('/api/session')

/** Opens a session with the access token, or with the code of a printed link, and keeps its secret. An invitation may need the `code` of a second factor. Returns a member's new access token. */
export async function signIn(token: string, code?: string): Promise<string | undefined> {
  const opened = (await (await postJson('/api/session', { token, code })).json()) as ResponseOf<'/api/session', 'post'>
  secret.keep(opened.secret)
  return opened.token
}

/** A one-time code that continues this browser's session at another address. */
export const createHandover = async (): Promise<string> => ((await (await postJson('/api/session/handover', {})).json()) as Schemas['SignInCode']).code

/** Ends the session of this browser. The secret is forgotten in any case. */
export async function signOut(): Promise<void> {
  try {
    await send('/api/session', { method: 'DELETE' })
  } finally {
    secret.forget()
  }
}

export const browsers = async (): Promise<Browser[]> => (await getJson<ResponseOf<'/api/sessions'>>('/api/sessions')).sessions
export const signOutBrowser = (id: string) => send(`/api/sessions/${id}`, { method: 'DELETE' })
export const signOutEverywhere = () => send('/api/sessions', { method: 'DELETE' })
export const summary = () => getJson<Summary>('/api/summary')
export const sources = async (): Promise<Source[]> => (await getJson<ResponseOf<'/api/sources'>>('/api/sources')).sources

export const histogram = async (by: Granularity, p: Period = {}, signal?: AbortSignal): Promise<Bin[]> =>
  (await getJson<ResponseOf<'/api/histogram'>>(`/api/histogram${query({ by, from: p.from, to: p.to })}`, signal)).bins

/** All points of a UTC day. */
export const day = (d: string, signal?: AbortSignal) => getJson<Day>(`/api/days/${d}`, signal)

export const daysIn = async (b: Bounds, p: Period, signal?: AbortSignal): Promise<DayCount[]> =>
  (await getJson<ResponseOf<'/api/days'>>(`/api/days${query({ bbox: b.join(','), from: p.from, to: p.to })}`, signal)).days

/** The whole life at one look, or null until the days have been worked out. */
export const life = async (zone: string): Promise<Overview | null> => (await getJson<ResponseOf<'/api/life'>>(`/api/life${query({ zone })}`)).life

/** Gives a place its name in the language of the page. */
const inWords = <T extends { name: string }>(place: T): T => ({ ...place, name: w.placeName(place.name) })

/** The days of a period on which something is known, with their stays and moves. */
export const diary = async (p: Period, signal?: AbortSignal): Promise<DiaryDay[]> =>
  (await getJson<ResponseOf<'/api/diary'>>(`/api/diary${query({ from: p.from, to: p.to })}`, signal)).diary.map((d) => ({ ...d, stays: d.stays.map((s) => ({ ...s, place: inWords(s.place) })) }))

/** The days of a period that have points but no stay or move. */
export const unassigned = async (p: Period): Promise<UnassignedDay[]> => (await getJson<ResponseOf<'/api/unassigned'>>(`/api/unassigned${query({ ...p })}`)).unassigned

/** What was read, written, seen and done in some days. @param zone time zone of times without one, on days when the user's is unknown */
export const entries = async (p: Period, zone: string, signal?: AbortSignal): Promise<Entry[]> =>
  (await getJson<ResponseOf<'/api/entries'>>(`/api/entries${query({ ...p, zone })}`, signal)).entries

/** On which days there are entries, the latest first. */
export const entryDays = async (zone: string): Promise<{ day: string; count: number }[]> => (await getJson<ResponseOf<'/api/entry-days'>>(`/api/entry-days${query({ zone })}`)).days

export const entry = (id: string, zone: string, signal?: AbortSignal) => getJson<ResponseOf<'/api/entries/{id}'>>(`/api/entries/${id}${query({ zone })}`, signal)

/** A kind of measurements, each with its time (UTC milliseconds) and value, by source. */
export const measured = async (kind: string, p: Period, signal?: AbortSignal): Promise<[number, number][][]> =>
  (await getJson<{ sources: { rows: [number, number][] }[] }>(`/api/series${query({ kind, by: 'none', ...p })}`, signal)).sources.map((s) => s.rows)

/** The points of a period. */
export const points = (p: Period, signal?: AbortSignal) => getJson<Table>(`/api/points${query({ ...p, limit: 50_000 })}`, signal)

/** All places, those with most time first. */
export async function places(signal?: AbortSignal): Promise<Place[]> {
  const all: Place[] = []
  for (let after: string | undefined, more = true; more; more = after !== undefined) {
    const page = await getJson<ResponseOf<'/api/places'>>(`/api/places${query({ limit: 10_000, after })}`, signal)
    all.push(...page.places.map(inWords))
    after = page.next
  }
  return all
}

/** A place with start and end of each visit, in seconds since 1970. */
export async function place(id: string, signal?: AbortSignal): Promise<Schemas['PlaceVisits']> {
  const answer = await getJson<Schemas['PlaceVisits']>(`/api/places/${id}`, signal)
  return { ...answer, place: inWords(answer.place) }
}

/** The most visited places that nobody has named. */
export const unnamed = async (): Promise<Place[]> => (await getJson<ResponseOf<'/api/unnamed'>>('/api/unnamed')).unnamed.map(inWords)

/** Corrects the life of the person and returns the ids of the corrections, so that they can be taken back. With a `key`, the request can be repeated. */
export async function correct(corrections: Correction[], key?: string): Promise<string[]> {
  const headers = { 'content-type': 'application/json', ...(key && { 'idempotency-key': key }) }
  const response = await send('/api/corrections', { method: 'POST', headers, body: JSON.stringify({ corrections }) })
  return ((await response.json()) as ResponseOf<'/api/corrections', 'post'>).ids
}

export const takeBack = (id: string) => send(`/api/corrections/${id}`, { method: 'DELETE' })
/** Takes back a correction and those that were saved together with it. */
export const takeBackBatch = (id: string) => send(`/api/corrections/${id}?batch=true`, { method: 'DELETE' })

/** Leaves out the imports of connections. */
export const imports = () => getJson<ImportList>('/api/imports?limit=0')
/** The imports with files that this version of the lake may read better. */
export const rereadable = () => getJson<Rereadable>('/api/imports/rereadable')
/** @param kinds what was left out or removed and is wanted now */
export const readAgain = async (id: ImportId, acceptFewer: boolean, kinds: string[], options: Record<string, string> = {}): Promise<ImportId> =>
  ((await (await postJson(`/api/imports/${id}/reread${query({ ...options, acceptFewer: String(acceptFewer), with: kinds.join(',') })}`, {})).json()) as Schemas['Started']).id
export const kinds = async (): Promise<Kind[]> => (await getJson<ResponseOf<'/api/kinds'>>('/api/kinds')).kinds
/** How many records the lake has, each under the noun of its kind of data. */
export const countStored = async (signal: AbortSignal): Promise<Schemas['Counts']> => (await getJson<ResponseOf<'/api/kinds'>>('/api/kinds?stored=true', signal)).counts ?? {}

/** What removing a kind would take, from one import or from all. */
export const countKind = (name: string, id: ImportId | undefined, signal: AbortSignal): Promise<Schemas['KindsCounted']> =>
  getJson(id === undefined ? `/api/kinds/${name}` : `/api/imports/${id}/kinds/${name}`, signal)

export const folders = async (): Promise<WatchedFolder[]> => (await getJson<Schemas['Folders']>('/api/folders')).folders
/** Watches a folder no more, and returns the others. */
export const leaveFolder = async (path: string): Promise<WatchedFolder[]> =>
  ((await (await send(`/api/folders${query({ path })}`, { method: 'DELETE' })).json()) as Schemas['Folders']).folders

/** Removes a kind of data from one import, or from all. `imports`: those that had it. */
export const removeKind = async (name: string, id?: ImportId, attachments = false): Promise<Schemas['KindsRemoved']> =>
  (await (await send((id === undefined ? `/api/kinds/${name}` : `/api/imports/${id}/kinds/${name}`) + `?attachments=${attachments}`, { method: 'DELETE' })).json()) as Schemas['KindsRemoved']
/** Lets an import rest, also after a restart of the lake. */
export const pauseImport = (id: ImportId) => postJson(`/api/imports/${id}/pause`, {})
export const resumeImport = (id: ImportId) => postJson(`/api/imports/${id}/resume`, {})
export const cancelImport = (id: ImportId) => postJson(`/api/imports/${id}/cancel`, {})

export async function undoImport(id: ImportId): Promise<number> {
  const undone = (await (await send(`/api/imports/${id}`, { method: 'DELETE' })).json()) as Schemas['Undone']
  return undone.removed
}

export const rejects = (id: ImportId, path: string, offset: number, limit: number) =>
  getJson<Schemas['Rejects']>(`/api/imports/${id}/rejects${query({ path, offset, limit })}`)

export const importSample = async (): Promise<ImportId> =>
  ((await (await postJson('/api/imports/sample', {})).json()) as Schemas['Started']).id

/** Imports uploaded files. `keep`: whether the lake keeps them; undefined for what its settings say. `without`: kinds of data that it leaves out. */
export const importUploads = async (ids: string[], keep: boolean | undefined, without: string[]): Promise<ImportId> =>
  ((await (await postJson('/api/imports', { uploads: ids.map((id) => ({ id })), keep, without })).json()) as Schemas['Started']).id

/** Begins to upload a file and returns the id of the upload. */
export const beginUpload = async (name: string, size: number): Promise<string> =>
  ((await (await postJson('/api/uploads', { name, size })).json()) as Schemas['Started']).id

/** How many bytes of an upload have arrived, or undefined if the lake does not know it any more. */
export async function uploadOffset(id: string): Promise<number | undefined> {
  try {
    return Number((await send(`/api/uploads/${id}`, { method: 'HEAD' })).headers.get('upload-offset') ?? 0)
  } catch (e) {
    if (e instanceof ApiError && e.status === 404) return undefined
    throw e
  }
}

/** Appends one piece and returns how many bytes the lake has now. */
export async function uploadPiece(id: string, offset: number, piece: Blob, signal: AbortSignal): Promise<number> {
  const headers = { 'content-type': 'application/octet-stream' }
  const answer = await send(`/api/uploads/${id}?offset=${offset}`, { method: 'PATCH', headers, body: piece, signal })
  return Number(answer.headers.get('upload-offset') ?? offset + piece.size)
}

export const deleteUpload = (id: string) => send(`/api/uploads/${id}`, { method: 'DELETE' })

export const health = () => getJson<Health>('/api/health')
