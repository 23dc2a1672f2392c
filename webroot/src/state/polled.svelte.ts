import { ApiError, errorText } from '../api/http'
import { lake } from './lake.svelte'

/** A value that a page reloads while it is visible. The last one stays while the server does not answer. */
export class Polled<T> {
  latest = $state.raw<T | undefined>()
  /** When `latest` was received, in milliseconds. */
  receivedAt = $state(0)
  /** Why the last request failed; empty if it succeeded. */
  error = $state('')
  readonly #read: () => Promise<T>
  readonly #interval: number
  #loading = false
  /** Requests and changes are numbered, so that a late response does not replace a newer value. */
  #started = 0
  #shown = 0

  constructor(read: () => Promise<T>, interval = 2000) {
    this.#read = read
    this.#interval = interval
  }

  /** Loads the value now and then periodically. Returns a function that stops it. */
  poll(): () => void {
    const refresh = () => {
      if (!document.hidden && !this.#loading) void this.load()
    }
    refresh()
    const timer = setInterval(refresh, this.#interval)
    return () => clearInterval(timer)
  }

  /** Takes the value that the server returned for a change. */
  set(value: T): void {
    this.#shown = ++this.#started
    this.#receive(value)
  }

  #receive(value: T): void {
    this.latest = value
    this.receivedAt = Date.now()
    this.error = ''
  }

  async load(): Promise<void> {
    const number = ++this.#started
    this.#loading = true
    try {
      const value = await this.#read()
      if (number > this.#shown) this.#receive(value)
    } catch (e) {
      if (number > this.#shown) this.error = errorText(e)
      if (e instanceof ApiError && e.status === 401) lake.report(e)
    }
    this.#shown = Math.max(this.#shown, number)
    this.#loading = false
  }
}
