import * as api from '../api/lake'
import type { DiaryDay } from '../api/types'
import { type DayNumber, isoOf } from '../words/format'
import { lake } from './lake.svelte'

const MOST = 60

/** The days that were looked at lately, so that going back and forth needs no waiting. */
class Diary {
  #days = new Map<DayNumber, Promise<DiaryDay | undefined>>()
  #version = 0

  /** A day, or undefined if nothing is known of it. */
  day(day: DayNumber): Promise<DiaryDay | undefined> {
    if (this.#version !== lake.dataVersion) this.#days.clear()
    this.#version = lake.dataVersion
    const known = this.#days.get(day)
    if (known) return known
    const loading = api.diary({ from: isoOf(day), to: isoOf(day + 1) }).then((days) => days.find((d) => d.date === isoOf(day)))
    loading.catch(() => this.#days.delete(day))
    this.#days.set(day, loading)
    const [oldest] = this.#days.keys()
    if (this.#days.size > MOST && oldest !== undefined) this.#days.delete(oldest)
    return loading
  }

  /** Forgets everything, after a correction. */
  forget(): void {
    this.#days.clear()
  }
}

export const diary = new Diary()
