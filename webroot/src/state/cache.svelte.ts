import * as api from '../api/cache'
import type { CacheStatus, Region, RegionSettings } from '../api/cache'
import { ApiError, errorText } from '../api/http'
import { withChange } from '../logic/cache'
import { lake } from './lake.svelte'

const POLL_INTERVAL = 2000

type Field = keyof RegionSettings
type Change = Partial<RegionSettings>

/** State of the cache page. A changed setting is shown at once, until the lake has answered. */
class Cache {
  latest = $state.raw<CacheStatus | undefined>()
  /** When `latest` was received, in milliseconds. */
  receivedAt = $state(0)
  status = $state<'loading' | 'ready' | 'failed'>('loading')
  error = $state('')
  /** Messages for settings that could not be changed, by `region.field` or `warmer`. */
  fieldErrors = $state.raw<Record<string, string>>({})
  #pending = $state.raw<Record<string, Change>>({})
  #pendingWarming = $state.raw<boolean | undefined>()

  current = $derived.by((): CacheStatus | undefined => {
    if (!this.latest) return undefined
    const regions = this.latest.regions.map((r) => withChange(r, this.#pending[r.name] ?? {}))
    const { warmer } = this.latest
    return { ...this.latest, regions, warmer: this.#pendingWarming === undefined ? warmer : { ...warmer, status: this.#pendingWarming ? 'on' : 'off' } }
  })

  /** Loads the status every two seconds while the page is visible. Returns a function that stops it. */
  poll(): () => void {
    let timer: ReturnType<typeof setTimeout> | undefined
    let ended = false
    const loadNext = async () => {
      clearTimeout(timer)
      if (document.hidden) return
      await this.load()
      clearTimeout(timer)
      if (!ended) timer = setTimeout(() => void loadNext(), POLL_INTERVAL)
    }
    const onVisibility = () => void loadNext()
    document.addEventListener('visibilitychange', onVisibility)
    void loadNext()
    return () => {
      ended = true
      clearTimeout(timer)
      document.removeEventListener('visibilitychange', onVisibility)
    }
  }

  async load(): Promise<void> {
    try {
      this.latest = await api.cacheStatus()
      this.receivedAt = Date.now()
      this.status = 'ready'
    } catch (e) {
      this.status = 'failed'
      this.error = errorText(e)
      if (e instanceof ApiError && (e.status === 0 || e.status === 401)) lake.report(e)
    }
  }

  async change(region: string, field: Field, change: Change): Promise<void> {
    const key = `${region}.${field}`
    this.#setError(key)
    const pending: Change = { ...this.#pending[region], ...change }
    this.#pending = { ...this.#pending, [region]: pending }
    try {
      this.#replace(await api.changeRegion(region, change))
    } catch (e) {
      this.#setError(key, errorText(e))
    } finally {
      // Keep a later change of the same field, which has not been answered yet.
      const stillPending = Object.entries(this.#pending[region] ?? {}).filter(([f, v]) => change[f as Field] !== v)
      this.#pending = { ...this.#pending, [region]: Object.fromEntries(stillPending) }
    }
  }

  async switchWarming(on: boolean): Promise<void> {
    this.#setError('warmer')
    this.#pendingWarming = on
    try {
      const warmer = await api.switchWarmer(on)
      if (this.latest) this.latest = { ...this.latest, warmer }
    } catch (e) {
      this.#setError('warmer', errorText(e))
    } finally {
      this.#pendingWarming = undefined
    }
  }

  /** Changes the memory bound, unless it is no longer the one that was seen. */
  async setBound(region: string, bytes: number, seenBytes: number): Promise<void> {
    this.#replace(await api.changeRegion(region, { bytes, seen: { bytes: seenBytes } }))
  }

  #replace(r: Region): void {
    if (this.latest) this.latest = { ...this.latest, regions: this.latest.regions.map((o) => (o.name === r.name ? r : o)) }
  }

  #setError(key: string, sentence = ''): void {
    this.fieldErrors = { ...this.fieldErrors, [key]: sentence }
  }
}

export const cache = new Cache()
