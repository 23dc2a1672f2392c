import type { Interval, Point } from '../api/vitals'
import { dayOf, dayRange, isoOf, longDay, monthNames, monthYear, weekdayAndDay } from '../words/format'
import { locale } from '../words/locale'
import type { Route } from '../logic/url'

/** The days of a week, the days of a month, the months of a year, or all years. The URL has it as `by`. */
export type Zoom = 'week' | Interval
export const ZOOMS: Zoom[] = ['week', 'day', 'month', 'year']

/** What the charts show. */
export interface Shown {
  zoom: Zoom
  /** The length of one bar. */
  by: Interval
  from: string
  /** The day after the last one. */
  to: string
  /** The first day of the period before, with which trends compare. */
  before: string
  /** The first day of each bar. */
  slots: string[]
}

const firstOf = (year: number, month: number): string => new Date(Date.UTC(year, month, 1)).toISOString().slice(0, 10)
const yearOf = (date: string): number => Number(date.slice(0, 4))
const daysFrom = (first: number, length: number): string[] => Array.from({ length }, (_, i) => isoOf(first + i))

/** The day that the URL's options select, moved into the time from `first` to `last` that has data. A month means its last day. */
function anchorOf(options: Record<string, string>, first: string, last: string): string {
  const [, year, month, day] = /^(\d{4})-(0[1-9]|1[0-2])(?:-([0-2]\d|3[01]))?$/.exec(options['at'] ?? '') ?? []
  const wanted = year ? new Date(Date.UTC(Number(year), Number(month) - (day ? 1 : 0), Number(day ?? 0))).toISOString().slice(0, 10) : last
  return wanted < first ? first : wanted > last ? last : wanted
}

/** The period around the day that the URL's options select. */
export function shownOf(options: Record<string, string>, first: string, last: string): Shown {
  const zoom = ZOOMS.find((known) => known === options['by']) ?? 'day'
  const at = anchorOf(options, first, last)
  const [year, month] = [yearOf(at), Number(at.slice(5, 7)) - 1]
  if (zoom === 'year') {
    const slots = Array.from({ length: yearOf(last) - yearOf(first) + 1 }, (_, i) => firstOf(yearOf(first) + i, 0))
    return { zoom, by: zoom, from: firstOf(yearOf(first), 0), to: firstOf(yearOf(last) + 1, 0), before: firstOf(yearOf(first), 0), slots }
  }
  if (zoom === 'month') return { zoom, by: zoom, from: firstOf(year, 0), to: firstOf(year + 1, 0), before: firstOf(year - 1, 0), slots: Array.from({ length: 12 }, (_, i) => firstOf(year, i)) }
  if (zoom === 'week') {
    const start = dayOf(at) - ((new Date(at).getUTCDay() - locale.firstWeekday + 7) % 7)
    return { zoom, by: 'day', from: isoOf(start), to: isoOf(start + 7), before: isoOf(start - 7), slots: daysFrom(start, 7) }
  }
  const [from, to] = [firstOf(year, month), firstOf(year, month + 1)]
  return { zoom, by: zoom, from, to, before: firstOf(year, month - 1), slots: daysFrom(dayOf(from), dayOf(to) - dayOf(from)) }
}

/** The Health page at the week, month or year of a date. `kind` is the additional chart. */
export const routeAt = (by: Zoom, date: string, kind?: string): Route => ({ page: 'vitals', options: { by, at: by === 'week' ? date : date.slice(0, 7), ...(kind && { kind }) } })

/** Where a click on a bar leads: from a year to its months, from a month to its days, from a day to its page. */
export const routeInto = (by: Interval, date: string, kind?: string): Route =>
  by === 'day' ? { page: 'day', id: date } : routeAt(by === 'year' ? 'month' : 'day', date, kind)

export const slotName = (by: Interval, date: string): string => (by === 'day' ? longDay(dayOf(date)) : by === 'month' ? monthYear(dayOf(date)) : date.slice(0, 4))

/** The name of a week, month or year. */
export const periodName = ({ zoom, from, to }: Shown): string => (zoom === 'week' ? dayRange(dayOf(from), dayOf(to) - 1) : slotName(zoom === 'day' ? 'month' : 'year', from))

export const tickName = (by: Zoom, date: string): string =>
  by === 'week' ? weekdayAndDay(dayOf(date)) : by === 'day' ? String(Number(date.slice(8))) : by === 'month' ? (monthNames()[Number(date.slice(5, 7)) - 1] ?? '') : date.slice(0, 4)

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
