import { notes } from '../api/edits'
import { photoDays } from '../api/photos'
import { listMemories, type MemorySources } from '../logic/memories'
import { hasPhotos } from '../photos/loaded.svelte'
import { lake } from '../state/lake.svelte'
import { today } from '../words/format'

/** The memories of today's date. Create it while a component initialises. */
export class Memories {
  #loaded = $state.raw<Omit<MemorySources, 'life'> | undefined>()

  /** The best first; undefined until they are loaded. */
  readonly all = $derived(this.#loaded && lake.history !== undefined ? listMemories({ ...this.#loaded, life: lake.history }, today()) : undefined)

  constructor() {
    $effect(() => {
      void lake.dataVersion
      if (!lake.summary) return
      const stop = new AbortController()
      Promise.all([hasPhotos() ? photoDays({}, stop.signal) : undefined, notes(stop.signal)]).then(
        ([photos, written]) => (this.#loaded = { photoDays: photos?.days ?? [], notes: written }),
        (e: unknown) => stop.signal.aborted || lake.report(e),
      )
      return () => stop.abort()
    })
  }
}
