import { type DayNumber, dayOf } from '../words/format'

export interface KnownDay {
  day: DayNumber
  entries: number
  isMeasured: boolean
}

/** The days with entries and the days with measurements as one list, newest first. */
export function mergeDays(entries: { day: string; count: number }[], measured: string[]): KnownDay[] {
  const counts = new Map(entries.map((d) => [d.day, d.count]))
  const withValues = new Set(measured)
  return [...new Set([...counts.keys(), ...measured])]
    .map((date) => ({ day: dayOf(date), entries: counts.get(date) ?? 0, isMeasured: withValues.has(date) }))
    .sort((a, b) => b.day - a.day)
}

/** The nearest known days before and after a day. */
export const neighbours = (days: KnownDay[], day: DayNumber): [before: DayNumber | undefined, next: DayNumber | undefined] => [
  days.find((d) => d.day < day)?.day,
  days.findLast((d) => d.day > day)?.day,
]
