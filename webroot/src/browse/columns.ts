import type { Range } from '../logic/url'
import { dayOf, isoOf } from '../words/format'

export type Unit = 'year' | 'month' | 'day'

/** One bar of the chart. */
export interface Column extends Range {
  count: number
}

/** Beyond this many years, the empty ones are left out, so that a wrong date cannot stretch the chart. */
const MAX_YEARS = 30
const MOST_DAYS: Record<Unit, number> = { year: 366, month: 31, day: 1 }

const truncate = (date: string, unit: Unit): string => ({ year: `${date.slice(0, 4)}-01-01`, month: `${date.slice(0, 7)}-01`, day: date })[unit]

/** Divides the chosen period, or else all dates, into years, months or days. */
export function buildColumns(days: Record<string, number>, range: Range | undefined): { unit: Unit; columns: Column[] } {
  const dates = Object.keys(days).filter((date) => /^[0-8]\d{3}-/.test(date)).sort()
  const [earliest, latest] = [dates[0], dates.at(-1)]
  if (!earliest || !latest) return { unit: 'year', columns: [] }
  const [first, last] = range && dayOf(range.to) - dayOf(range.from) <= MOST_DAYS.year ? [range.from, isoOf(dayOf(range.to) - 1)] : [earliest, latest]
  const span = dayOf(last) - dayOf(first)
  const unit = span < MOST_DAYS.month ? 'day' : span < MOST_DAYS.year ? 'month' : 'year'
  const columns: Column[] = []
  for (let from = truncate(first, unit), next = 0; from <= last; ) {
    const column = { from, to: truncate(isoOf(dayOf(from) + MOST_DAYS[unit]), unit), count: 0 }
    for (let date = dates[next]; date && date < column.to; date = dates[++next]) column.count += days[date] ?? 0
    columns.push(column)
    from = column.to
  }
  return { unit, columns: unit === 'year' && columns.length > MAX_YEARS ? columns.filter(({ count }) => count) : columns }
}

/** Widens a day to its month, a month to its year, and anything longer to all time. */
export function widen({ from, to }: Range): Range | undefined {
  const days = dayOf(to) - dayOf(from)
  const unit = days === 1 ? 'month' : 'year'
  const start = truncate(from, unit)
  return days > MOST_DAYS.month ? undefined : { from: start, to: truncate(isoOf(dayOf(start) + MOST_DAYS[unit]), unit) }
}
