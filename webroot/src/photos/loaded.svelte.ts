import { lake } from '../state/lake.svelte'

/**
 * A result about photos that follows its request and the lake's data. Create it while a component initialises.
 * Nothing is requested from a lake without photos.
 */
export class Loaded<R, T> {
  value = $state.raw<T | undefined>()

  constructor(request: () => R | undefined, load: (request: R, signal: AbortSignal) => Promise<T>, keepsPrevious = false) {
    const key = $derived(hasPhotos() ? JSON.stringify(request()) : undefined)
    $effect.pre(() => {
      if (!key || !keepsPrevious) this.value = undefined
    })
    $effect(() => {
      void lake.dataVersion
      if (!key) return
      const stop = new AbortController()
      load(JSON.parse(key) as R, stop.signal).then((value) => (this.value = value), (e: unknown) => stop.signal.aborted || lake.report(e))
      return () => stop.abort()
    })
  }
}

export const hasPhotos = (): boolean => !!lake.summary?.features['media']
