import { type Life, UNKNOWN } from '../logic/life'
import { type DayNumber, dayOf, isoOf } from '../words/format'

export interface KnownDay {
  day: DayNumber
  entries: number
  isMeasured: boolean
}

/** The days of a history that have records but no town. They include those with only documents or a note. */
export function listDaysWithoutTown(life: Life | null | undefined): string[] {
  const days = life ? Array.from({ length: life.overview.days }, (_, i) => life.first + i) : []
  return days.filter((day) => life?.isOther(day) && life.night(day) === UNKNOWN).map(isoOf)
}

/** The days with entries, with measurements and with other records as one list, newest first. */
export function mergeDays(entries: { day: string; count: number }[], measured: string[], others: string[] = []): KnownDay[] {
  const counts = new Map(entries.map((d) => [d.day, d.count]))
  const withValues = new Set(measured)
  return [...new Set([...counts.keys(), ...measured, ...others])]
    .map((date) => ({ day: dayOf(date), entries: counts.get(date) ?? 0, isMeasured: withValues.has(date) }))
    .sort((a, b) => b.day - a.day)
}

/** The nearest of some days before and after a day. */
export function neighbours(days: { day: DayNumber }[], day: DayNumber): [before: DayNumber | undefined, next: DayNumber | undefined] {
  const sorted = days.map((d) => d.day).sort((a, b) => a - b)
  return [sorted.findLast((d) => d < day), sorted.find((d) => d > day)]
}
