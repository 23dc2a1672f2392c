import { listViewingProfiles, type ViewingProfiles } from '../api/listening'
import { correct } from '../state/corrections.svelte'
import { lake } from '../state/lake.svelte'
import { w } from '../words'

/** Loads and changes which Netflix plays are the user's own. Create it while a component initialises. */
export class ProfileChoice {
  current = $state.raw<ViewingProfiles | undefined>()
  isBusy = $state(false)

  constructor() {
    $effect(() => {
      void lake.dataVersion
      const stop = new AbortController()
      listViewingProfiles(stop.signal).then(
        (found) => (this.current = found),
        (e: unknown) => lake.report(e),
      )
      return () => stop.abort()
    })
  }

  /** An empty list stands for all profiles. */
  async choose(profiles: string[], previews: boolean): Promise<void> {
    if (this.isBusy) return
    this.isBusy = true
    await correct([{ kind: 'choose-plays', profiles, previews }], w.listening.profiles.saved)
    this.isBusy = false
  }
}
