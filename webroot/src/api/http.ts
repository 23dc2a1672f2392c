import { GENERATION, Generations } from './generation'
import { readJson } from './json'
import { trackRead } from './open-reads'
import { untilNotBusy } from './retry'
import { SessionSecret } from './secret'
import { AccountStorage } from './account-storage'
import { DraftStorage } from './draft-storage'
import { translateTowns } from '../words/towns'
import { w } from '../words'

/** A failed request, with a message for people. `status` is the HTTP status, or 0 if the server could not be reached. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    message: string,
    /** The `code` of the problem document. */
    readonly code?: string,
    /** With the code `shard-elsewhere`, the address of the account's shard. */
    readonly url?: string,
    /** Seconds until the request may be repeated, if the lake has said so. */
    readonly retryAfter?: number,
  ) {
    super(message)
  }
}

/** An edit was refused, because its target no longer has the values that the page has shown. */
export class EditConflict extends ApiError {
  constructor(readonly current: Record<string, unknown>) {
    super(409, w.drafts.changedElsewhere, 'edit-conflict')
  }
}

const unreachable = (): ApiError => new ApiError(0, w.noAnswer)

/** What to show people about anything that was thrown. */
export const errorText = (e: unknown): string => (e instanceof Error ? e.message : String(e))

const STALE_SINCE = 'Lake-Stale-Since'
const HOME = 'Lake-Home'

/** The newest generation this page knows of. Answers must be at least as new. */
export const generations = new Generations(sessionStorage)

export const secret = new SessionSecret(localStorage)

export const accountStorage = new AccountStorage(localStorage)

export const draftStorage = new DraftStorage(sessionStorage, localStorage, accountStorage.account)

/** The headers of every request to the lake, also of those that the maps send themselves. */
export const lakeHeaders = (): Record<string, string> => ({ ...generations.headers, ...secret.headers })

let staleListener: (since: string | undefined) => void = () => {}

/** Sets the listener that each answer calls: with the time since which the database is unreachable, or with undefined if it is reachable. */
export function onStale(listener: (since: string | undefined) => void): void {
  staleListener = listener
}

let homeListener: (address: string) => void = () => {}

/** Sets the listener that gets the address of the account's shard whenever a request was forwarded there. */
export function onForwarded(listener: (address: string) => void): void {
  homeListener = listener
}

/** Reads the headers that say how new the data of an answer is and where it comes from, and returns the answer. */
export function noteHeaders(answer: Response): Response {
  const [generation, since] = [answer.headers.get(GENERATION), answer.headers.get(STALE_SINCE)]
  generations.observe(generation)
  const home = answer.ok && answer.headers.get(HOME)
  if (home) homeListener(home)
  if (since) staleListener(since)
  else if (generation && answer.ok) staleListener(undefined)
  return answer
}

/** The error of a failed answer: the detail of its problem document (RFC 9457), or a sentence with the status. */
async function errorOf(answer: Response): Promise<ApiError> {
  const text = await answer.text().catch(() => '')
  try {
    const body = JSON.parse(text) as { title?: string; detail?: string; code?: string; url?: string; current?: Record<string, unknown> }
    if (body.current) return new EditConflict(body.current)
    const detail = body.code === 'account-moving' ? w.shards.account.moving : body.detail
    return new ApiError(answer.status, detail || body.title || w.answered(answer.status), body.code, body.url, Number(answer.headers.get('Retry-After')) || undefined)
  } catch {
    return new ApiError(answer.status, w.answered(answer.status))
  }
}

/** Sends a request to the lake; a busy lake is asked again, unless something shall be changed. Throws an ApiError if it fails, also for an answer with an error status. */
export async function send(path: string, init?: RequestInit): Promise<Response> {
  let answer: Response
  try {
    const headers = { ...lakeHeaders(), ...(init?.headers as Record<string, string> | undefined) }
    const request = () => fetch(path, { ...init, headers })
    answer = noteHeaders(await (init?.method ? request() : trackRead(untilNotBusy(request, init?.signal ?? undefined))))
  } catch (e) {
    if (init?.signal?.aborted) throw e
    throw unreachable()
  }
  if (answer.ok) return answer
  if ([502, 503, 504].includes(answer.status) && !answer.headers.get('content-type')?.includes('json')) {
    throw unreachable()
  }
  throw await errorOf(answer)
}

export async function getJson<T>(path: string, signal?: AbortSignal): Promise<T> {
  const answer = await send(path, signal ? { signal } : undefined)
  return translateTowns((await trackRead(readJson(answer))) as T)
}

export const jsonRequest = (method: string, body: unknown): RequestInit => ({ method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })

export const postJson = (path: string, body: unknown): Promise<Response> => send(path, jsonRequest('POST', body))

export async function putJson<T>(path: string, body: unknown): Promise<T> {
  return (await (await send(path, jsonRequest('PUT', body))).json()) as T
}

export async function patchJson<T>(path: string, body: unknown): Promise<T> {
  return (await (await send(path, jsonRequest('PATCH', body))).json()) as T
}
