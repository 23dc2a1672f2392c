import type { Interval, Point } from '../api/vitals'
import { dayOf, isoOf, longDay, monthNames, monthYear } from '../logic/format'
import type { Route } from '../logic/url'

/** What the charts show: the days of a month, the months of a year, or all years. */
export interface Shown {
  by: Interval
  from: string
  /** The day after the last one. */
  to: string
  /** The first day of each bar. */
  slots: string[]
}

const firstOf = (year: number, month: number): string => new Date(Date.UTC(year, month, 1)).toISOString().slice(0, 10)
const yearOf = (date: string): number => Number(date.slice(0, 4))

/** The period that the URL's options select, moved into the time from `first` to `last` that has data. */
export function shownOf(options: Record<string, string>, first: string, last: string): Shown {
  const by = (['month', 'year'] as const).find((known) => known === options['by']) ?? 'day'
  const wanted = /^\d{4}-(0[1-9]|1[0-2])$/.test(options['at'] ?? '') ? `${options['at']}-01` : last
  const at = wanted < first ? first : wanted > last ? last : wanted
  const [year, month] = [yearOf(at), Number(at.slice(5, 7)) - 1]
  if (by === 'year') {
    const slots = Array.from({ length: yearOf(last) - yearOf(first) + 1 }, (_, i) => firstOf(yearOf(first) + i, 0))
    return { by, from: firstOf(yearOf(first), 0), to: firstOf(yearOf(last) + 1, 0), slots }
  }
  if (by === 'month') return { by, from: firstOf(year, 0), to: firstOf(year + 1, 0), slots: Array.from({ length: 12 }, (_, i) => firstOf(year, i)) }
  const [from, to] = [firstOf(year, month), firstOf(year, month + 1)]
  return { by, from, to, slots: Array.from({ length: dayOf(to) - dayOf(from) }, (_, i) => isoOf(dayOf(from) + i)) }
}

/** The Health page at the month or year of a date. `kind` is the additional chart. */
export const routeAt = (by: Interval, date: string, kind?: string): Route => ({ page: 'vitals', options: { by, at: date.slice(0, 7), ...(kind && { kind }) } })

/** Where a click on a bar leads: from a year to its months, from a month to its days, from a day to its page. */
export const routeInto = (by: Interval, date: string, kind?: string): Route =>
  by === 'day' ? { page: 'day', id: date } : routeAt(by === 'year' ? 'month' : 'day', date, kind)

export const slotName = (by: Interval, date: string): string => (by === 'day' ? longDay(dayOf(date)) : by === 'month' ? monthYear(dayOf(date)) : date.slice(0, 4))

export const tickName = (by: Interval, date: string): string =>
  by === 'day' ? String(Number(date.slice(8))) : by === 'month' ? (monthNames()[Number(date.slice(5, 7)) - 1] ?? '') : date.slice(0, 4)

/** The point of each slot; undefined is a gap. */
export function inSlots(slots: string[], points: Point[]): (Point | undefined)[] {
  const byDate = new Map(points.map((p) => [p.date, p]))
  return slots.map((date) => byDate.get(date))
}

/** The average over the days with data. Gaps do not lower it. */
export function overall(points: Point[]): { days: number; value: number } {
  const days = points.reduce((sum, p) => sum + p.days, 0)
  return { days, value: points.reduce((sum, p) => sum + p.value * p.days, 0) / days }
}
