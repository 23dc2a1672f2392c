import { entryDays } from '../api/lake'
import { measuredDays } from '../api/vitals'
import { hereOn, today } from '../words/format'
import { lake } from '../state/lake.svelte'
import { type KnownDay, listDaysWithoutTown, mergeDays } from './known-days'

/** The days that have any record, for a lake without a timeline. Create it while a component initialises. */
export class KnownDays {
  /** Newest first; undefined until they are loaded. */
  all = $state.raw<KnownDay[] | undefined>()

  constructor(isNeeded: () => boolean = () => true) {
    $effect(() => {
      void lake.dataVersion
      if (!isNeeded()) return
      const others = listDaysWithoutTown(lake.history)
      const { zone } = hereOn(today())
      let isCurrent = true
      Promise.all([entryDays(zone), measuredDays(zone)]).then(
        ([entries, measured]) => isCurrent && (this.all = mergeDays(entries, measured, others)),
        (e: unknown) => lake.report(e),
      )
      return () => (isCurrent = false)
    })
  }
}
