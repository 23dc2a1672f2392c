import type { PositionFrame } from '../api/devices'
import { accountStorage, ApiError, draftStorage, errorText, generations, onStale, secret } from '../api/http'
import * as api from '../api/lake'
import { backoff, connectLive } from '../api/live'
import type { Frame, Session, Summary } from '../api/types'
import { ADMINISTRATOR } from '../api/account-storage'
import { dayOf, hereOn, today } from '../words/format'
import { Life } from '../logic/life'
import { pickStartPage, type StartPage } from '../logic/navigation'
import { pageAfterHandover } from '../logic/shard-link'
import { codeIn, parseRoute } from '../logic/url'
import { w } from '../words'
import { devices } from './devices.svelte'
import { imports } from './imports.svelte'
import { invitation } from './invitation.svelte'
import { look } from './look.svelte'
import { relocation } from './relocation.svelte'
import { router } from './router.svelte'
import { toasts } from './toasts.svelte'

const REFRESH_DELAY = 1500
/** An import gives way to whoever asks, so a page that only follows it asks seldom. */
const IMPORT_REFRESH_DELAY = 6000
/** While devices send, changes never end. Their positions move at once, all else in this rhythm. */
const LIVE_REFRESH_INTERVAL = 5000
const STALE_CHECK_DELAY = 4000

const isSessionOver = (e: unknown): boolean => e instanceof ApiError && (e.status === 401 || e.code === 'session-needed')

/** Connection, session and summary of the lake. */
class Lake {
  status = $state<'connecting' | 'signed-out' | 'ready'>('connecting')
  session = $state.raw<Session | undefined>()
  summary = $state.raw<Summary | undefined>()
  /** The life of the person: undefined while it loads, null until their days have been worked out. */
  life = $state.raw<Life | null | undefined>()
  /** The same as `life`, but also there if the only days are those of photos and emails. */
  history = $state.raw<Life | null | undefined>()
  /** Whether everything is worked out and there is not one stay, as after a single track. The map shows the points then. */
  hasOnlyPoints = $state(false)
  /** When `life` was loaded, in milliseconds. */
  loadedAt = $state(0)
  online = $state(true)
  /** Since when the database is unreachable. Until it returns, answers are as old as this. */
  staleSince = $state<string | undefined>()
  /** Whether the page was opened with a link that had been used before or was too old. */
  linkRefused = $state(false)
  /** The code of the problem with which the session was refused, such as `account-disabled`. */
  refusal = $state<string | undefined>()
  /** While the code of a link is exchanged for a session. Until then nothing can be asked, not even a tile of the map. */
  entering = $state(codeIn(location.hash) !== undefined)
  /** Grows whenever the data may have changed. Components read it to load again. */
  dataVersion = $state(0)
  #attempt = 0
  /** The answer that `life` was made of. The same one again draws nothing again. */
  #overview = ''
  /** Whether a change came while nobody could see the page. */
  #isBehind = false
  /** The number of calls of `holdReloads` that have not ended. */
  #holds = 0
  #closeSocket: (() => void) | undefined
  #refreshTimer: ReturnType<typeof setTimeout> | undefined
  #staleTimer: ReturnType<typeof setTimeout> | undefined

  constructor() {
    onStale((since) => this.#setStaleSince(since))
    document.addEventListener('visibilitychange', () => this.#isBehind && void this.refresh())
    addEventListener('storage', (event) => secret.isChangedBy(event) && this.session && void this.connect())
  }

  /** Whether the signed-in account is the administrator. */
  get isOwner(): boolean {
    return this.session?.account.id === ADMINISTRATOR
  }

  get isEmpty(): boolean {
    const s = this.summary
    return !!s && s.fixes === 0 && Object.values(s.features).every((n) => n === 0)
  }

  get startPage(): StartPage {
    const lastPoint = this.summary?.last
    return this.isEmpty ? 'life' : pickStartPage(look.chosen.startPage, [this.history?.last, lastPoint ? dayOf(lastPoint) : undefined], today())
  }

  /** Signs in if the URL has the code of a printed link, loads the session, and opens the live connection. */
  async connect(): Promise<void> {
    const code = codeIn(location.hash)
    if (code && !(await this.#enter(code))) return
    // A session that this browser already has here may be somebody else's.
    if (invitation.needsToken) return this.#endSession()
    if (this.status === 'signed-out') relocation.home = undefined
    const refreshed = this.refresh()
    try {
      this.session = await api.session()
    } catch (e) {
      this.report(e)
      if (this.status !== 'signed-out') setTimeout(() => void this.connect(), backoff(this.#attempt++))
      return
    }
    // Only a page that has just loaded leaves by itself, because nothing typed can be lost yet.
    if (relocation.home && this.status === 'connecting' && (await this.#followAccount())) return
    // A secret that was handed over still passes some requests for a few seconds, while others are already refused.
    if (relocation.home && this.status === 'signed-out') return
    // Nothing that was loaded for another account may stay in this page.
    if (accountStorage.account !== this.session.account.id) {
      draftStorage.clear(this.session.account.id)
      accountStorage.switchTo(this.session.account.id)
      return location.reload()
    }
    if (!relocation.home) relocation.settle()
    this.#attempt = 0
    this.online = true
    this.status = 'ready'
    this.#closeSocket?.()
    this.#closeSocket = connectLive(() => secret.protocols, (f) => this.#receive(f), (up) => this.#setOnline(up, refreshed))
    await refreshed
  }

  /** Leaves for the account's shard. False if the page stays here. */
  async #followAccount(): Promise<boolean> {
    try {
      await relocation.follow()
      return true
    } catch (e) {
      if (isSessionOver(e)) this.#endSession()
      return false
    }
  }

  /** Removes the code from the URL and signs in with it. With a used link, an earlier session of this browser goes on. False if the browser leaves for another shard. */
  async #enter(code: string): Promise<boolean> {
    const link = location.hash
    const movedPage = pageAfterHandover(link)
    history.replaceState(null, '', movedPage ?? '#/life')
    if (movedPage) router.route = parseRoute(movedPage)
    else router.update({ page: 'life' })
    router.isAtStart = !movedPage
    try {
      if (!(await invitation.signIn(code, link))) return false
      if (movedPage) relocation.noteArrival()
    } catch (e) {
      this.linkRefused = e instanceof ApiError && e.status === 401
      if (!this.linkRefused) this.report(e, () => (location.hash = link))
    }
    this.entering = false
    return true
  }

  async refresh(): Promise<void> {
    this.#isBehind = false
    try {
      const [summary, overview] = await Promise.all([api.summary(), api.life(hereOn(today()).zone), imports.load(), devices.load().catch((e: unknown) => isSessionOver(e) && this.report(e))])
      this.summary = summary
      const text = JSON.stringify(overview)
      if (!this.history || text !== this.#overview) this.history = overview?.days ? new Life(overview) : null
      this.life = this.history?.hasTimeline ? this.history : null
      this.#overview = text
      this.hasOnlyPoints = !!overview && !this.life && summary.fixes > 0
      this.loadedAt = Date.now()
      if (router.isAtStart && this.startPage === 'today') router.update({ page: 'today' })
      router.isAtStart = false
      if (this.#holds === 0) this.dataVersion++
    } catch (e) {
      this.report(e, () => void this.refresh())
    }
  }

  /**
   * Keeps components from loading again until a request has ended. The lake announces a removal before it answers the
   * request, so a view of the removed item would fail before it is closed. The caller must refresh afterwards.
   */
  async holdReloads(request: Promise<unknown>): Promise<void> {
    this.#holds++
    try {
      await request
    } finally {
      this.#holds--
    }
  }

  /** Shows an error to the person: as the sign-in page, the offline banner, or a message. */
  report(e: unknown, retry?: () => void): void {
    if (e instanceof ApiError && e.status === 401) this.#endSession(e.code)
    else if (e instanceof ApiError && e.status === 0) this.online = false
    else if (!(e instanceof DOMException && e.name === 'AbortError')) {
      toasts.error(errorText(e), retry && { label: w.tryAgain, run: retry })
    }
  }

  async signOut(): Promise<void> {
    await api.signOut().catch((e: unknown) => this.report(e))
    this.#endSession()
  }

  #endSession(refusal?: string): void {
    this.refusal = refusal
    // The session goes on once the second factor is set up.
    if (refusal !== 'second-factor-required') draftStorage.clear()
    generations.reset()
    this.#closeSocket?.()
    this.#closeSocket = undefined
    this.life = this.history = undefined
    this.summary = undefined
    devices.all = undefined
    this.status = 'signed-out'
  }

  #setOnline(connected: boolean, firstRefresh: Promise<void>): void {
    const reconnected = connected && !this.online
    this.online = connected
    if (reconnected) void this.refresh()
    else if (connected) void firstRefresh.then(() => this.#recheckUnfinished())
    // The lake also closes the connection when the session has ended elsewhere.
    if (!connected) void api.session().catch((e: unknown) => this.report(e))
  }

  /** No message announces the end of an import or a first timeline that finished before the WebSocket opened. */
  #recheckUnfinished(): void {
    const awaitsTimeline = !!this.summary?.fixes && !this.life && !this.hasOnlyPoints
    if (imports.running.length || imports.recent.length || awaitsTimeline) void this.refresh()
  }

  #receive(f: Frame | PositionFrame): void {
    if (f.type === 'pong') return
    if (f.type === 'position') return devices.receive(f)
    imports.receive(f)
    if (f.type === 'changed') generations.observe(f.generation)
    if (f.type === 'finished' && !f.ledger.connection) {
      clearTimeout(this.#refreshTimer)
      this.#refreshTimer = undefined
    }
    if (f.type === 'changed' || f.type === 'finished') this.#refreshSoon()
  }

  /** While the database is unreachable, sends a request every few seconds to learn when it is back. */
  #setStaleSince(since: string | undefined): void {
    const isBack = this.staleSince && !since
    this.staleSince = since
    clearTimeout(this.#staleTimer)
    if (since) this.#staleTimer = setTimeout(() => void api.summary().catch(() => this.#setStaleSince(since)), STALE_CHECK_DELAY)
    else if (isBack) this.#refreshSoon()
  }

  /** Refreshes after a short delay, so that many changes in a row cause one refresh. */
  #refreshSoon(): void {
    const isReceiving = devices.areSending || Date.now() - imports.syncedAt < LIVE_REFRESH_INTERVAL
    const rest = isReceiving && !this.isEmpty ? this.loadedAt + LIVE_REFRESH_INTERVAL - Date.now() : 0
    this.#refreshTimer ??= setTimeout(() => {
      this.#refreshTimer = undefined
      if (document.hidden) this.#isBehind = true
      else void this.refresh()
    }, imports.active.length ? IMPORT_REFRESH_DELAY : Math.max(REFRESH_DELAY, rest))
  }
}

export const lake = new Lake()
