import type { DiaryDay, Mode, Move } from '../api/types'
import { type DayNumber, dayOf } from '../words/format'
import { type Life, type Trip, UNKNOWN } from './life'
import { metresOf, type Part, partsOf } from './story'

/** The days of a trip that end in the same town. The last stop is the day of the return, if there was one yet. */
export interface Stop {
  town: number
  nights: number
  /** The nights on the way there, which are not among `nights`. */
  transit: number
  isReturn: boolean
  days: { day: DayNumber; parts: Part[]; metres: number }[]
  /** The journey there with all its changes, and the town where one had slept before. Undefined if one did not travel far. */
  arrival: (Pick<Move, 'mode' | 'mode_detail'> & { from: string; milliseconds: number }) | undefined
}

/** Shorter ways are no journey, in metres. */
const JOURNEY = 25_000

const HOUR = 3_600_000

const listLegs = (days: Stop['days']): Move[] => days.flatMap((d) => d.parts).flatMap((p) => (p.kind === 'move' && p.move.distance_m >= JOURNEY ? [p.move] : []))

/** The longest move on the days of travel, joined with the connecting ones of the same mode. */
function arrivalOf(life: Life, days: Stop['days'], from: string): Stop['arrival'] {
  const length = days.findIndex((d) => !life.isInTransit(d.day)) + 1 || days.length
  const longest = listLegs(days.slice(0, length)).toSorted((a, b) => b.distance_m - a.distance_m)[0]
  if (!longest) return undefined
  const { mode, mode_detail } = longest
  const longestChange = (mode !== 'plane' ? 2 : length > 1 ? 24 : 8) * HOUR
  const legs = listLegs(days.slice(0, Math.max(2, length))).filter((move) => move.mode === mode)
  let [start, end] = [Date.parse(longest.start), Date.parse(longest.end)]
  for (const leg of legs) if (Date.parse(leg.start) - end <= longestChange) end = Math.max(end, Date.parse(leg.end))
  for (const leg of legs.toReversed()) if (start - Date.parse(leg.end) <= longestChange) start = Math.min(start, Date.parse(leg.start))
  const milliseconds = end - start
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
  const isUnfinished = life.isAway(trip.to) && (trip.to === life.lastLocated || life.night(trip.to) === life.night(trip.to - 1))
  const isOpen = isUnfinished || trip.to === trip.from || trip.stops.every((s) => s.town === trip.start)
  for (let day = trip.from; day <= trip.to; day++) {
    const isReturn = day >= end && !isOpen
    const town = life.night(day)
    const parts = stories.get(day) ?? []
    let stop = out.at(-1)
    if (!stop || (!stop.isReturn && (isReturn || (town !== UNKNOWN && stop.town !== town)))) {
      stop = { town, nights: 0, transit: 0, isReturn, days: [], arrival: undefined }
      out.push(stop)
    }
    if (day < trip.to && life.isInTransit(day)) stop.transit++
    else if (!isReturn && (day < trip.to || (trip.to === trip.from && trip.nights))) stop.nights++
    stop.days.push({ day, parts, metres: metresOf(parts) })
  }
  return out.map((stop) => ({ ...stop, arrival: arrivalOf(life, stop.days, life.towns[life.night((stop.days[0]?.day ?? trip.from) - 1)]?.name ?? '') }))
}

/** Metres travelled by each means, the longest first. */
export function metresByMode(parts: Part[]): [Mode, number][] {
  const sums = new Map<Mode, number>()
  for (const p of parts) if (p.kind === 'move') sums.set(p.move.mode, (sums.get(p.move.mode) ?? 0) + metresOf([p]))
  return [...sums].sort((a, b) => b[1] - a[1])
}
