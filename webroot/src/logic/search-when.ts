import { type DayNumber, dayOf } from '../words/format'
import { type Period, startOfYear, yearOf } from './life'
import { yearColumn } from './ribbon'
import type { LocalResults } from './search-local'

/** The days of one year that have a result, ascending. */
export interface YearMarks {
  year: number
  days: LocalResults['days']
}

/** Over a longer span, such as from a birthday in a calendar, years without results are left out. */
const MAX_YEARS = 20

/**
 * The years from the first result to the last, or none without a result.
 * @param dates the server's days with a result
 * @param span the days with location data, whose years are listed too
 */
export function marksByYear(local: LocalResults['days'], dates: string[], span?: Period): YearMarks[] {
  const hues = new Map<DayNumber, number | undefined>([...dates.map((date) => [dayOf(date), undefined] as const), ...local.map(({ day, hue }) => [day, hue] as const)])
  const years = new Map<number, YearMarks['days']>()
  for (const [day, hue] of [...hues].sort((a, b) => a[0] - b[0])) {
    const days = years.get(yearOf(day)) ?? []
    days.push({ day, hue })
    years.set(yearOf(day), days)
  }
  const found = [...years.keys()]
  if (!found.length) return []
  const known = [...found, ...(span ? [yearOf(span.from), yearOf(span.to)] : [])]
  const [first, last] = [Math.min(...known), Math.max(...known)]
  const listed = last - first < MAX_YEARS ? Array.from({ length: last - first + 1 }, (_, i) => first + i) : found
  return listed.map((year) => ({ year, days: years.get(year) ?? [] }))
}

/** The day under a point of a year's row. @param share 0 at the left edge, 1 at the right; points beyond count as the edge */
export function dayAtShare(year: number, share: number): DayNumber {
  const column = Math.floor(share * 366)
  let day = startOfYear(year)
  while (day < startOfYear(year + 1) - 1 && yearColumn(day) < column) day++
  return day
}
