import { errorText } from '../api/http'
import { type SearchStatus, searchStatus } from '../api/search'
import { lake } from './lake.svelte'

const POLL_INTERVAL = 3000

/** The state of the search index, for as long as the calling component is shown. It is polled while work is pending. */
export class IndexStatus {
  latest = $state.raw<SearchStatus | undefined>()
  error = $state('')
  #requests = $state(0)

  constructor() {
    $effect(() => {
      void [lake.dataVersion, this.#requests]
      const stop = new AbortController()
      let timer: ReturnType<typeof setTimeout> | undefined
      const load = async () => {
        try {
          if (!document.hidden || !this.latest) [this.latest, this.error] = [await searchStatus(stop.signal), '']
        } catch (e) {
          if (!stop.signal.aborted) this.error = errorText(e)
        }
        if (this.latest?.pending && !stop.signal.aborted) timer = setTimeout(load, POLL_INTERVAL)
      }
      timer = setTimeout(load)
      return () => {
        clearTimeout(timer)
        stop.abort()
      }
    })
  }

  /** Takes the status that a change returned, and follows it from there. */
  set(status: SearchStatus): void {
    this.latest = status
    this.reload()
  }

  /** Asks again after a change that may have caused work. */
  reload(): void {
    this.#requests++
  }
}
