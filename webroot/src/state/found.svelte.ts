import * as api from '../api/lake'
import { type DayNumber, dayOf } from '../words/format'
import { lake } from './lake.svelte'

/** The days of which anything is known, ascending. They are loaded again when the data changes, for as long as the component that asks is shown. */
export function foundDays(): { readonly all: DayNumber[]; readonly loaded: boolean } {
  let all = $state.raw<DayNumber[] | undefined>()
  $effect(() => {
    void lake.dataVersion
    api.histogram('day').then((bins) => (all = bins.map((b) => dayOf(b.start))), (e: unknown) => lake.report(e))
  })
  return {
    get all() {
      return all ?? []
    },
    get loaded() {
      return !!all
    },
  }
}
