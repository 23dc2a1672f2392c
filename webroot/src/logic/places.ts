import type { Place } from '../api/types'
import type { DayNumber } from '../words/format'
import { yearOf } from './life'
import { offsetOf } from './zones'

export type Order = 'visited' | 'time' | 'latest' | 'name'

const ORDERS: Record<Order, (a: Place, b: Place) => number> = {
  visited: (a, b) => b.visits - a.visits || b.minutes - a.minutes,
  time: (a, b) => b.minutes - a.minutes,
  latest: (a, b) => Date.parse(b.last) - Date.parse(a.last),
  name: (a, b) => a.name.localeCompare(b.name),
}

/** The places of one town. */
export interface TownPlaces {
  country: string
  name: string
  hue: number
  places: Place[]
}

/** Places by town, the town with most time first. */
export function byTown(places: Place[], order: Order): TownPlaces[] {
  const towns = new Map<string, TownPlaces & { minutes: number }>()
  for (const p of places) {
    const key = `${p.country_code}.${p.town}`
    const town = towns.get(key) ?? { country: p.country_code, name: p.town, hue: p.hue, places: [], minutes: 0 }
    town.places.push(p)
    town.minutes += p.minutes
    towns.set(key, town)
  }
  for (const t of towns.values()) t.places.sort(ORDERS[order])
  return [...towns.values()].sort((a, b) => b.minutes - a.minutes)
}

/** Start and end of a visit, in seconds since 1970. */
export type Visit = [start: number, end: number]

/** The local time of a moment as milliseconds that one reads with the UTC methods of Date. */
export const localTime = (seconds: number, zone: string): number => seconds * 1000 + offsetOf(seconds * 1000, zone) * 60_000

/** The weekday, 0 for Sunday, on which most visits began, if at least half of four or more did. */
export function usualWeekday(visits: Visit[], zone: string): number | undefined {
  const counts = new Array<number>(7).fill(0)
  for (const [start] of visits) {
    const day = new Date(localTime(start, zone)).getUTCDay()
    counts[day] = (counts[day] ?? 0) + 1
  }
  const most = Math.max(...counts)
  return visits.length >= 4 && most * 2 >= visits.length ? counts.indexOf(most) : undefined
}

/** The middle one of all lengths, in milliseconds. */
export function usualLength(visits: Visit[]): number {
  const all = visits.map(([start, end]) => end - start).sort((a, b) => a - b)
  return (all[Math.floor(all.length / 2)] ?? 0) * 1000
}

/** How many visits touch each hour of each weekday: 7 rows from Sunday with 24 numbers. Very long visits count for a week at most. */
export function usualHours(visits: Visit[], zone: string): number[][] {
  const counts = Array.from({ length: 7 }, () => new Array<number>(24).fill(0))
  for (const [start, end] of visits) {
    const first = Math.floor(localTime(start, zone) / 3_600_000)
    const last = Math.floor(localTime(Math.max(start, end - 1), zone) / 3_600_000)
    for (let h = first; h <= Math.min(last, first + 167); h++) {
      const d = new Date(h * 3_600_000)
      const row = counts[d.getUTCDay()]
      if (row) row[d.getUTCHours()] = (row[d.getUTCHours()] ?? 0) + 1
    }
  }
  return counts
}

/** What happened at a place in a year: the visits that began then, and all days on which one was there. */
interface PlaceYear {
  year: number
  visits: number
  days: DayNumber[]
}

/** The visits of each year from the first to the last one, or to `until`. */
export function byYear(visits: Visit[], zone: string, until?: number): PlaceYear[] {
  const years = new Map<number, PlaceYear>()
  const of = (day: DayNumber): PlaceYear => {
    const year = yearOf(day)
    const known = years.get(year) ?? { year, visits: 0, days: [] }
    years.set(year, known)
    return known
  }
  for (const [start, end] of visits) {
    const [first, last] = [start, Math.max(start, end - 1)].map((s) => Math.floor(localTime(s, zone) / 86_400_000))
    if (first === undefined || last === undefined) continue
    of(first).visits++
    for (let day = first; day <= last; day++) {
      const year = of(day)
      if (year.days.at(-1) !== day) year.days.push(day)
    }
  }
  const from = Math.min(...years.keys())
  const to = Math.max(...years.keys(), until ?? -Infinity)
  return Array.from({ length: years.size ? to - from + 1 : 0 }, (_, i) => years.get(from + i) ?? { year: from + i, visits: 0, days: [] })
}
