import { NO_STREETS, type StreetMaps } from '../streets/maps'
import { asVisitError, type Problem, type VisitorClient } from './client'
import type { View } from './view'

/** Milliseconds between two checks of the link. */
const [LIVE_INTERVAL, INTERVAL, RETRY_INTERVAL] = [5000, 60_000, 10_000]

const isTemporary = (problem: Problem): boolean => problem === 'limited' || problem === 'unavailable'
const unlessSame = <T>(before: T, next: T): T => (JSON.stringify(before) === JSON.stringify(next) ? before : next)

/** An open share link. It is checked again and again, and what it showed is dropped once it is revoked or has expired. */
export class Visit {
  view = $state.raw<View | undefined>()
  streets = $state.raw<StreetMaps>(NO_STREETS)
  /** With a view, the problem is temporary. */
  problem = $state<Problem | undefined>()
  #timer: ReturnType<typeof setTimeout> | undefined
  #latestCheck = 0
  #streetsDue = 0

  constructor(readonly client: Pick<VisitorClient, 'view' | 'streets'>) {}

  async check(): Promise<void> {
    this.stop()
    const check = this.#latestCheck
    try {
      const view = await this.client.view()
      const streets = await this.#streetsOf(view)
      if (check !== this.#latestCheck) return
      this.view = unlessSame(this.view, view)
      this.streets = unlessSame(this.streets, streets)
      this.problem = undefined
      const left = Date.parse(view.expires) - Date.now()
      this.#checkIn(Math.min(view.kind === 'live' ? LIVE_INTERVAL : INTERVAL, left > 0 ? left + 500 : LIVE_INTERVAL))
    } catch (e) {
      if (check !== this.#latestCheck) return
      const { problem, retryAfter } = asVisitError(e)
      this.problem = problem
      if (!isTemporary(problem) || (this.view && Date.parse(this.view.expires) <= Date.now())) this.view = undefined
      if (isTemporary(problem)) this.#checkIn(1000 * retryAfter || (this.view?.kind === 'live' ? LIVE_INTERVAL : RETRY_INTERVAL))
    }
  }

  /** Ends the checks, also one that is under way. */
  stop(): void {
    this.#latestCheck++
    clearTimeout(this.#timer)
  }

  /** A hidden page pauses. It checks when it is visible again. */
  #checkIn(milliseconds: number): void {
    this.#timer = setTimeout(() => document.hidden || void this.check(), milliseconds)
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
