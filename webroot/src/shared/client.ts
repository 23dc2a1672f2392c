import { translateTowns } from '../words/towns'
import { NO_STREETS, SHARED_MAP, type StreetMaps } from '../streets/maps'
import type { PhotoLoader, View } from './view'

export type Problem = 'missing' | 'unknown' | 'expired' | 'password' | 'wrong-password' | 'limited' | 'unavailable'

const PROBLEMS: Record<string, Problem> = {
  'token-missing': 'unknown', 'share-unknown': 'unknown', 'share-expired': 'expired', 'share-password-needed': 'password', 'password-wrong': 'wrong-password',
}
const TIMEOUT = 30_000
const PHOTO_ATTEMPTS = 4

export class VisitError extends Error {
  constructor(
    readonly problem: Problem,
    /** 0 if there was no response. */
    readonly status = 0,
    /** In seconds. */
    readonly retryAfter = 0,
  ) {
    super(problem)
  }
}

export const asVisitError = (e: unknown): VisitError => (e instanceof VisitError ? e : new VisitError('unavailable'))

/** The response of `GET /api/shared/map`. */
type SharedMap = { kind: 'none' } | { kind: 'vector' | 'raster'; max_zoom: number; attribution: string }

/** The requests of a visitor. They carry the link's token, and never a session. */
export class VisitorClient {
  readonly #grantKey: string
  #grant = ''

  constructor(private readonly token: string) {
    this.#grantKey = `lake-share-grant-${token.slice(-8)}`
    withStorage((storage) => (this.#grant = storage.getItem(this.#grantKey) ?? ''))
  }

  readonly headers = (): Record<string, string> => ({ Authorization: `Bearer ${this.token}`, ...(this.#grant && { 'Lake-Share-Grant': this.#grant }) })

  async view(): Promise<View> {
    return translateTowns((await (await this.#send('/api/shared')).json()) as View)
  }

  /** Fails once the link has ended. It costs the server far less than the view. */
  async status(): Promise<void> {
    await this.#send('/api/shared/status')
  }

  async streets(): Promise<StreetMaps> {
    const map = (await (await this.#send(SHARED_MAP)).json()) as SharedMap
    if (map.kind === 'none') return NO_STREETS
    return { maps: [], server: { host: '', kind: map.kind, tiles: `${SHARED_MAP}/{z}/{x}/{y}`, attribution: map.attribution, maxZoom: map.max_zoom } }
  }

  async unlock(password: string): Promise<void> {
    const { grant } = (await (await this.#send('/api/shared/unlock', { password })).json()) as { grant: string }
    this.#grant = grant
    withStorage((storage) => storage.setItem(this.#grantKey, grant))
  }

  /** Waits and tries again while the server is busy or limits the rate. */
  readonly photo: PhotoLoader = async (id, size) => {
    for (let attempt = 1; ; attempt++) {
      try {
        return await (await this.#send(`/api/shared/photos/${encodeURIComponent(id)}?size=${size}`)).blob()
      } catch (e) {
        const { status, retryAfter } = asVisitError(e)
        if (attempt === PHOTO_ATTEMPTS || ![429, 503].includes(status)) throw e
        await new Promise((done) => setTimeout(done, 1000 * (retryAfter || attempt)))
      }
    }
  }

  async #send(path: string, body?: object): Promise<Response> {
    if (!this.token) throw new VisitError('missing')
    if (!/^[!-~]{1,500}$/.test(this.token)) throw new VisitError('unknown')
    const response = await fetch(path, {
      cache: 'no-store',
      signal: AbortSignal.timeout(TIMEOUT),
      headers: { ...this.headers(), ...(body && { 'content-type': 'application/json' }) },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    })
    if (response.ok) return response
    const { code = '' } = (await response.json().catch(() => ({}))) as { code?: string }
    const problem = response.status === 429 ? 'limited' : (PROBLEMS[code] ?? 'unavailable')
    throw new VisitError(problem, response.status, Number(response.headers.get('Retry-After')) || 0)
  }
}

function withStorage(use: (storage: Storage) => void): void {
  try {
    use(sessionStorage)
  } catch {
    // A browser that blocks storage asks for the password again after a reload.
  }
}
