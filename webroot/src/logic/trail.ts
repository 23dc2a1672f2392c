import type { DiaryDay, Mode, Move } from '../api/types'
import { type DayNumber, dayOf } from '../words/format'
import { type Life, type Trip, UNKNOWN } from './life'
import { metresOf, type Part, partsOf } from './story'

/** The days of a trip that end in the same town. The last stop is the day of the return, if there was one yet. */
export interface Stop {
  town: number
  nights: number
  isReturn: boolean
  days: { day: DayNumber; parts: Part[]; metres: number }[]
  /** The longest journey on the first day, and the town where one had slept before. Undefined if one did not travel far. */
  arrival: (Pick<Move, 'mode' | 'mode_detail'> & { from: string; milliseconds: number }) | undefined
}

/** Shorter ways are no journey, in metres. */
const JOURNEY = 25_000

function arrivalOf(parts: Part[], from: string): Stop['arrival'] {
  const moves = parts.flatMap((p) => (p.kind === 'move' && p.move.distance_m >= JOURNEY ? [p] : []))
  const longest = moves.toSorted((a, b) => b.move.distance_m - a.move.distance_m)[0]
  if (!longest) return undefined
  const milliseconds = Date.parse(longest.move.end) - Date.parse(longest.move.start)
  const { mode, mode_detail } = longest.move
  return { from, mode, ...(mode_detail && { mode_detail }), milliseconds }
}

/** The days of a trip, by the town in which one slept. */
export function stopsOf(life: Life, trip: Trip, days: DiaryDay[], now?: number): Stop[] {
  const stories = new Map(days.map((d) => [dayOf(d.date), partsOf(d, now)]))
  const out: Stop[] = []
  // The night of a flight home counts as one at home.
  let end = trip.to
  while (end - 1 > trip.from && life.night(end - 1) !== UNKNOWN && !life.isAway(end - 1)) end--
  // Nobody knows how a trip went on when its last day ended in the same town as the one before.
  const isOpen = life.isAway(trip.to) && (trip.to === life.last || trip.to === trip.from || life.night(trip.to) === life.night(trip.to - 1))
  for (let day = trip.from; day <= trip.to; day++) {
    const isReturn = day >= end && !isOpen
    const town = life.night(day)
    const parts = stories.get(day) ?? []
    let stop = out.at(-1)
    if (!stop || (!stop.isReturn && (isReturn || (town !== UNKNOWN && stop.town !== town)))) {
      stop = { town, nights: 0, isReturn, days: [], arrival: arrivalOf(parts, life.towns[life.night(day - 1)]?.name ?? '') }
      out.push(stop)
    }
    if (!isReturn && (day < trip.to || trip.to === trip.from)) stop.nights++
    stop.days.push({ day, parts, metres: metresOf(parts) })
  }
  return out
}

/** Metres travelled by each means, the longest first. */
export function metresByMode(parts: Part[]): [Mode, number][] {
  const sums = new Map<Mode, number>()
  for (const p of parts) if (p.kind === 'move') sums.set(p.move.mode, (sums.get(p.move.mode) ?? 0) + metresOf([p]))
  return [...sums].sort((a, b) => b[1] - a[1])
}
