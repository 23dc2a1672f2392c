import { clusterStatus, type ClusterStatus } from '../api/cluster'
import { ApiError, errorText } from '../api/http'
import { lake } from './lake.svelte'

const POLL_INTERVAL = 2000

/** The state of the Cluster page. The last status stays visible while the server does not answer. */
class ClusterState {
  latest = $state.raw<ClusterStatus | undefined>()
  /** When `latest` was received, in milliseconds. */
  receivedAt = $state(0)
  forbidden = $state(false)
  /** Why the last request failed; empty if it succeeded. */
  error = $state('')
  #loading = false

  /** Loads the status every two seconds while the page is visible. Returns a function that stops it. */
  poll(): () => void {
    const refresh = () => {
      if (!document.hidden && !this.#loading) void this.#load()
    }
    refresh()
    const timer = setInterval(refresh, POLL_INTERVAL)
    return () => clearInterval(timer)
  }

  async #load(): Promise<void> {
    this.#loading = true
    try {
      this.latest = await clusterStatus()
      this.receivedAt = Date.now()
      this.forbidden = false
      this.error = ''
    } catch (e) {
      this.forbidden = e instanceof ApiError && e.status === 403
      this.error = errorText(e)
      if (e instanceof ApiError && e.status === 401) lake.report(e)
    }
    this.#loading = false
  }
}

export const cluster = new ClusterState()
