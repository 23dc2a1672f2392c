import { untrack } from 'svelte'
import { outliers } from '../api/edits'
import * as api from '../api/lake'
import type { DiaryDay, Entry, UnassignedDay } from '../api/types'
import { type Series, vitalSeries } from '../api/vitals'
import { type DayNumber, hereOn, isoOf } from '../words/format'
import { dropPaymentsOfOtherDays } from '../logic/payments'
import { type Track, trackOf } from '../logic/track'
import { devices } from '../state/devices.svelte'
import { diary } from '../state/diary.svelte'
import { lake } from '../state/lake.svelte'
import { ofDay } from '../vitals/units'

/** Loads a day's timeline, entries and health values, and keeps them current. Create it while a component initialises. */
export class DayData {
  /** The last day whose timeline has arrived. `loose` and `track` are set if it has points but no stay or move. */
  shown = $state.raw<{ day: DayNumber; diary: DiaryDay | undefined; track?: Track; loose?: UnassignedDay } | undefined>()
  #content = $state.raw<{ day: DayNumber; entries: Entry[]; values: Series[] } | undefined>()

  readonly span = $derived(this.shown && (this.shown.diary ?? this.shown.loose ?? hereOn(this.shown.day)))
  /** Whether the entries and values of `shown` have arrived. */
  readonly isComplete = $derived(!!this.shown && this.#content?.day === this.shown.day)
  readonly entries = $derived((this.isComplete && this.#content?.entries) || [])
  readonly values = $derived((this.isComplete && this.#content?.values) || [])

  constructor(day: () => DayNumber) {
    $effect(() => {
      void lake.dataVersion
      const wanted = day()
      this.#loadTimeline(wanted, day).catch((e: unknown) => lake.report(e))
    })
    $effect(() => {
      if (!this.shown || !this.span) return
      const [of, { start, end, zone }] = [this.shown.day, this.span]
      const stop = new AbortController()
      const orNothing = (e: unknown) => (stop.signal.aborted || lake.report(e), [])
      void Promise.all([
        api.entries({ from: start, to: end }, zone, stop.signal).catch(orNothing),
        vitalSeries({ from: isoOf(of), to: isoOf(of + 1), zone }, stop.signal).catch(orNothing),
      ]).then(([entries, values]) => stop.signal.aborted || (this.#content = { day: of, entries: dropPaymentsOfOtherDays(entries, of, zone), values: ofDay(values) }))
      return () => stop.abort()
    })
  }

  async #loadTimeline(wanted: DayNumber, day: () => DayNumber): Promise<void> {
    const found = await diary.day(wanted)
    const [loose] = found ? [] : await api.unassigned({ from: isoOf(wanted), to: isoOf(wanted + 1) })
    const track = loose && trackOf({ fixes: await api.points({ from: loose.start, to: loose.end }) }, devices.others, await outliers(loose.start, loose.end))
    if (wanted !== untrack(day)) return
    const before = this.shown
    const isSame = JSON.stringify(found) === JSON.stringify(before?.diary) && Date.parse(found?.end ?? '') < Date.now()
    this.shown = { day: wanted, diary: isSame ? before?.diary : found, ...(loose && track && { track, loose }) }
    if (before?.day === wanted) return
    for (const near of [wanted - 1, wanted + 1]) if (lake.life?.has(near)) void diary.day(near).catch(() => {})
  }
}
