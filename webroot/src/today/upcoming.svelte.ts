import type { Answer, RecordRow } from '../api/answers'
import { loadAnswer } from '../answers/load'
import { lake } from '../state/lake.svelte'
import { type DayNumber, isoOf } from '../words/format'

/** Today's finished appointments are among the rows, so more are loaded than shown. */
const ROWS = 50

/** The appointments or birthdays of the coming days, from the answers of search. Create it while a component initialises. */
export class Upcoming {
  readonly #loaded

  constructor(subject: 'events' | 'birthdays', days: number, getToday: () => DayNumber) {
    const hasRecords = $derived(!!lake.summary?.features[subject === 'events' ? 'event' : 'contact'])
    this.#loaded = loadAnswer(() => (hasRecords ? { operation: 'list', subject, from: isoOf(getToday()), to: isoOf(getToday() + days), limit: ROWS } : undefined))
  }

  /** Its error, and whether it has arrived. The search index may still be catching up with an import. */
  get state() {
    const { isSettled, error, retry, value } = this.#loaded
    return { isSettled: isSettled && value?.unanswered?.reason !== 'indexing', error, retry }
  }

  get answer(): Answer | undefined {
    return this.#loaded.value?.answer
  }

  /** Lists the first rows that have not ended at a moment. */
  listAfter(now: number, limit: number): RecordRow[] {
    return (this.answer?.rows ?? []).filter((row): row is RecordRow => 'end' in row && Date.parse(row.end) >= now).slice(0, limit)
  }
}
