import { untrack } from 'svelte'
import { ApiError, errorText } from '../api/http'
import { lake } from '../state/lake.svelte'
import { w } from '../words'

const RETRY_MILLIS = 2000

/** A failed request in the page's language, where its code is known. */
export const failureText = (e: unknown): string => (e instanceof ApiError && (w.mail.reasons[e.code ?? ''] ?? w.chats.reasons[e.code ?? ''] ?? w.people.reasons[e.code ?? ''] ?? w.documents.reasons[e.code ?? ''])) || errorText(e)

interface Source<T> {
  /** Identifies what is loaded. The value of another key is never shown. */
  key: () => string
  /** Gets the value that is shown, so that a list can be reloaded at its current length. */
  load: (signal: AbortSignal, shown: T | undefined) => Promise<T>
  /** Whether the server is still working on the value, which is then requested again. */
  isPending?: (value: T) => boolean
}

/** A response that follows its key and the lake's data. Create it while a component initialises. */
export class Loaded<T> {
  #source: Source<T>
  #outcome = $state.raw<{ key: string; value?: T; error?: string } | undefined>()
  #attempts = $state(0)
  #stop = new AbortController()
  isExtending = $state(false)

  constructor(source: Source<T>) {
    this.#source = source
    const key = $derived(source.key())
    $effect(() => {
      void [lake.dataVersion, this.#attempts]
      const current = key
      const stop = (this.#stop = new AbortController())
      let timer: ReturnType<typeof setTimeout> | undefined
      untrack(() => source.load(stop.signal, this.value)).then(
        (value) => {
          if (stop.signal.aborted) return
          this.#outcome = { key: current, value }
          if (source.isPending?.(value)) timer = setTimeout(this.retry, RETRY_MILLIS)
        },
        (e: unknown) => {
          if (stop.signal.aborted) return
          // Without a connection, what is shown stays, and with it any open form.
          if (e instanceof ApiError && e.status === 0 && this.value !== undefined) lake.report(e)
          else this.#outcome = { key: current, error: failureText(e) }
        },
      )
      return () => {
        stop.abort()
        clearTimeout(timer)
      }
    })
  }

  get #current() {
    return this.#outcome?.key === this.#source.key() ? this.#outcome : undefined
  }

  get value(): T | undefined {
    return this.#current?.value
  }

  get error(): string | undefined {
    return this.#current?.error
  }

  get isSettled(): boolean {
    return !!this.#current
  }

  retry = (): void => void this.#attempts++

  /** Replaces the value by a longer one. */
  async extend(more: (shown: T, signal: AbortSignal) => Promise<T>): Promise<void> {
    const [outcome, { signal }] = [this.#current, this.#stop]
    if (outcome?.value === undefined || this.isExtending) return
    this.isExtending = true
    try {
      const value = await more(outcome.value, signal)
      if (!signal.aborted) this.#outcome = { key: outcome.key, value }
    } catch (e) {
      if (!signal.aborted) lake.report(e)
    } finally {
      this.isExtending = false
    }
  }
}

/** Loads further pages until a list is as long as the one that is shown. */
export async function refill<T>(first: T, isShort: (list: T) => boolean, more: (list: T) => Promise<T>): Promise<T> {
  let list = first
  while (isShort(list)) list = await more(list)
  return list
}
