import { NO_STREETS, type StreetMaps } from '../streets/maps'
import { asVisitError, type Problem, type VisitorClient } from './client'
import type { View } from './view'

/** Milliseconds between two checks of the link. The revoke dialog promises that a page is cleared within five seconds. */
const CHECK_INTERVAL = 4000
/** Milliseconds for which days, an album or a street map are not read again. A live position is read at each check. */
const INTERVAL = 60_000
const RETRY_INTERVAL = 10_000

const isTemporary = (problem: Problem): boolean => problem === 'limited' || problem === 'unavailable'
const unlessSame = <T>(before: T, next: T): T => (before === next || JSON.stringify(before) === JSON.stringify(next) ? before : next)

/** An open share link. It is checked again and again, and what it showed is dropped once it is revoked or has expired. */
export class Visit {
  view = $state.raw<View | undefined>()
  streets = $state.raw<StreetMaps>(NO_STREETS)
  /** With a view, the problem is temporary. */
  problem = $state<Problem | undefined>()
  #timer: ReturnType<typeof setTimeout> | undefined
  #latestCheck = 0
  #viewDue = 0
  #streetsDue = 0

  constructor(readonly client: Pick<VisitorClient, 'view' | 'status' | 'streets'>) {}

  /** @param reuse whether a recent view is kept, if the link still works */
  async check(reuse = false): Promise<void> {
    this.stop()
    const check = this.#latestCheck
    try {
      const view = await this.#readView(reuse)
      const streets = await this.#streetsOf(view)
      if (check !== this.#latestCheck) return
      this.view = unlessSame(this.view, view)
      this.streets = unlessSame(this.streets, streets)
      this.problem = undefined
      const left = Date.parse(view.expires) - Date.now()
      this.#checkIn(Math.min(CHECK_INTERVAL, left > 0 ? left + 500 : CHECK_INTERVAL))
    } catch (e) {
      if (check !== this.#latestCheck) return
      const { problem, retryAfter } = asVisitError(e)
      this.problem = problem
      if (!isTemporary(problem) || (this.view && Date.parse(this.view.expires) <= Date.now())) this.view = undefined
      if (isTemporary(problem)) this.#checkIn(1000 * retryAfter || (this.view ? CHECK_INTERVAL : RETRY_INTERVAL))
    }
  }

  /** Ends the checks, also one that is under way. */
  stop(): void {
    this.#latestCheck++
    clearTimeout(this.#timer)
  }

  /** A hidden page pauses. It checks when it is visible again. */
  #checkIn(milliseconds: number): void {
    this.#timer = setTimeout(() => document.hidden || void this.check(true), milliseconds)
  }

  async #readView(reuse: boolean): Promise<View> {
    const shown = this.view
    if (reuse && shown && shown.kind !== 'live' && Date.now() < this.#viewDue) return this.client.status().then(() => shown)
    const view = await this.client.view()
    this.#viewDue = Date.now() + INTERVAL
    return view
  }

  /** The street map depends on the bounds, which move with a live position. The view is shown without it if it fails. */
  async #streetsOf(view: View): Promise<StreetMaps> {
    if (!view.bounds || Date.now() < this.#streetsDue) return this.streets
    try {
      const streets = await this.client.streets()
      this.#streetsDue = Date.now() + INTERVAL
      return streets
    } catch {
      return this.streets
    }
  }
}
