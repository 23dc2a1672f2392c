import type { BestDay, Mode, Year } from '../api/types'
import { w } from '../words'
import { dayOf } from '../words/format'
import { type Life, type Period, startOfYear, type Trip, UNKNOWN } from './life'
import { country, townsOf } from './titles'

/** The days of a year that belong to a life. */
export const periodOf = (life: Life, year: number): Period => ({ from: Math.max(life.first, startOfYear(year)), to: Math.min(life.last, startOfYear(year + 1) - 1) })

/** The towns of a period with their nights, or with their days if no night is known. */
export function townsIn(life: Life, p: Period): { towns: { town: number; nights: number }[]; slept: boolean } {
  const towns = life.sleptIn(p)
  return towns.length ? { towns, slept: true } : { towns: life.nightsIn(p), slept: false }
}

/** The town away from home with most nights from Saturday to Sunday, and their number. */
export function weekendsAway(life: Life, p: Period): { town: number; weekends: number } | undefined {
  const counts = new Map<number, number>()
  for (let day = p.from; day <= p.to; day++) {
    const isSaturday = new Date(day * 86_400_000).getUTCDay() === 6
    if (isSaturday && life.isAway(day) && life.slept(day)) counts.set(life.night(day), (counts.get(life.night(day)) ?? 0) + 1)
  }
  const most = [...counts].sort((a, b) => b[1] - a[1])[0]
  return most && { town: most[0], weekends: most[1] }
}

const name = (life: Life, town: number): string => life.towns[town]?.name || w.atSea

/** A year in two or three sentences, made of nights. Names of towns stand between stars. */
export function yearSentence(life: Life, year: number): string {
  const p = periodOf(life, year)
  const homes = life.homesIn(p)
  const trips = life.tripsIn(p)
  const sentences: string[] = []
  const visits = new Map<number, number>()
  for (const t of trips) for (const town of new Set(t.stops.map((s) => s.town))) if (!homes.includes(town)) visits.set(town, (visits.get(town) ?? 0) + 1)
  const often = [...visits].filter(([, n]) => n > 1).sort((a, b) => b[1] - a[1])[0]
  if (homes.length) sentences.push(w.year.homeIn(homes.map((h) => name(life, h))) + (often ? w.year.and + w.year.timesIn(name(life, often[0]), often[1]) : ''))
  const longest = trips.filter((t) => t.stops.some((s) => s.town !== often?.[0])).toSorted((a, b) => b.nights - a.nights)[0]
  if (longest) {
    const main = townsOf(longest)[0] ?? UNKNOWN
    const code = life.towns[main]?.country ?? ''
    const there = longest.stops.filter((s) => s.town === main || (code && life.towns[s.town]?.country === code))
    const nights = (stops: Trip['stops']) => stops.reduce((sum, s) => sum + s.nights, 0)
    const inTown = nights(there.filter((s) => s.town === main))
    sentences.push(inTown < nights(there) ? w.year.nightsIn(country(code), nights(there), name(life, main), inTown) : w.year.nightsIn(`*${name(life, main)}*`, inTown))
  }
  const eve = startOfYear(year + 1) - 8
  if (life.has(eve) && life.isAway(eve)) sentences.push(w.year.christmas(name(life, life.night(eve))))
  return sentences.map((s) => `${s}.`).join(' ')
}

/** Metres by each means in a year and in the year before, the longest first. */
export function distances(now: Year, before: Year | undefined): { mode: Mode; metres: number; before: number }[] {
  const modes = Object.entries(now.distance_m) as [Mode, number][]
  return modes.map(([mode, metres]) => ({ mode, metres, before: before?.distance_m[mode] ?? 0 })).sort((a, b) => b.metres - a.metres)
}

export const totalMetres = (y: Year | undefined): number => Object.values(y?.distance_m ?? {}).reduce((sum, m) => sum + m, 0)

/** A best day with less than this is nothing special. Distances are in metres. */
const NOTABLE: Record<BestDay['kind'], number> = { farthest: 50_000, walked: 5000, new_places: 3 }

/** The notable best days of a year; those that no other year has beaten come first. */
export function bestDays(years: Year[], year: Year): (BestDay & { isRecord: boolean; day: number })[] {
  const beaten = (b: BestDay) => years.some((y) => y.best.some((o) => o.kind === b.kind && o.value > b.value))
  return year.best.filter((b) => b.value >= NOTABLE[b.kind]).map((b) => ({ ...b, isRecord: !beaten(b), day: dayOf(b.date) })).sort((a, b) => Number(b.isRecord) - Number(a.isRecord))
}
