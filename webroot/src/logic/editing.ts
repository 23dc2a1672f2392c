import type { Note, NoteAnchor, Outlier } from '../api/edits'
import type { MadeCorrection } from '../api/settings'
import type { Table } from '../api/types'
import { type LonLat, offsetIn } from './geo'
import type { View } from './url'
import { offsetOf } from './zones'

/** A point as the correction `exclude-points` lists it. */
export interface ListedPoint {
  time: string
  lon: number
  lat: number
}

/** A recorded point of the day. `ignored` points are outliers that the timeline found by itself. */
export interface DayPoint {
  time: number
  at: LonLat
  state: 'used' | 'ignored' | 'excluded'
}

/** A correction that excludes points. */
export interface Exclusion {
  id: string
  points: ListedPoint[]
}

/** The most points that one correction can exclude. */
export const MOST_EXCLUDED = 10_000
/** In degrees; like the server, which also compares whole seconds. */
const TOLERANCE = 1.001e-5

const second = (time: number): number => Math.floor(time / 1000)

/** A test for whether a point is one of the listed ones. */
export function matcher(listed: ListedPoint[]): (time: number, at: LonLat) => boolean {
  const bySecond = new Map<number, ListedPoint[]>()
  for (const point of listed) {
    const key = second(Date.parse(point.time))
    bySecond.set(key, [...(bySecond.get(key) ?? []), point])
  }
  return (time, [lon, lat]) => !!bySecond.get(second(time))?.some((p) => Math.abs(p.lon - lon) <= TOLERANCE && Math.abs(p.lat - lat) <= TOLERANCE)
}

export const listed = ({ time, at: [lon, lat] }: DayPoint): ListedPoint => ({ time: new Date(time).toISOString(), lon, lat })

export const exclusionsOf = (corrections: MadeCorrection[]): Exclusion[] =>
  corrections.filter((c) => c.correction.kind === 'exclude-points').map((c) => ({ id: c.id, points: c.correction['points'] as ListedPoint[] }))

/** The user's own points, each with whether it counts. @param others sources that belong to other people */
export function dayPoints(pages: Table[], others: string[], outliers: Outlier[], exclusions: Exclusion[]): DayPoint[] {
  const isExcluded = matcher(exclusions.flatMap((e) => e.points))
  const runs = outliers.filter((o) => o.reason !== 'excluded').map((o) => [Date.parse(o.start), Date.parse(o.end)] as const)
  return pages.flatMap(({ columns, rows }) => {
    const [t, x, y, source] = [columns.indexOf('time'), columns.indexOf('lon'), columns.indexOf('lat'), columns.indexOf('source')]
    return rows.filter((row) => !others.includes(String(row[source]))).map((row): DayPoint => {
      const time = Number(row[t])
      const at: LonLat = [Number(row[x]), Number(row[y])]
      return { time, at, state: isExcluded(time, at) ? 'excluded' : runs.some(([start, end]) => time >= start && time <= end) ? 'ignored' : 'used' }
    })
  })
}

/** The exclusions that contain some of these points, each with the points it keeps without them. */
export function withoutPoints(exclusions: Exclusion[], points: DayPoint[]): Exclusion[] {
  const isRestored = matcher(points.map(listed))
  return exclusions.flatMap(({ id, points: all }) => {
    const rest = all.filter((p) => !isRestored(Date.parse(p.time), [p.lon, p.lat]))
    return rest.length < all.length ? [{ id, points: rest }] : []
  })
}

const keyOf = (point: DayPoint): string => `${point.time} ${point.at.join(' ')}`

/** The points that equal a chosen one, so that a selection outlasts loading the day again. */
export function among(points: DayPoint[], chosen: DayPoint[]): DayPoint[] {
  const keys = new Set(chosen.map(keyOf))
  return keys.size ? points.filter((p) => keys.has(keyOf(p))) : []
}

/** A selection with some more points, or without them if it has them all. */
export function toggled(selected: DayPoint[], points: DayPoint[]): DayPoint[] {
  const hit = new Set(points)
  const others = selected.filter((p) => !hit.has(p))
  return selected.length - others.length === hit.size ? others : [...others, ...points]
}

/** Pixels from the centre of the map. */
export type Offset = [x: number, y: number]

/** The points between two corners of a box on the map. */
export function inBox(points: DayPoint[], view: View, [ax, ay]: Offset, [bx, by]: Offset): DayPoint[] {
  return points.filter((point) => {
    const [x, y] = offsetIn(view, point.at)
    return (x - ax) * (x - bx) <= 0 && (y - ay) * (y - by) <= 0
  })
}

const REACH = 16
const SAME_DOT = 1

/** The point nearest to a click, and all that are drawn on top of it. */
export function underClick(points: DayPoint[], view: View, [cx, cy]: Offset): DayPoint[] {
  let [nearest, least]: [Offset | undefined, number] = [undefined, REACH]
  for (const point of points) {
    const at = offsetIn(view, point.at)
    const pixels = Math.hypot(at[0] - cx, at[1] - cy)
    if (pixels < least) [nearest, least] = [at, pixels]
  }
  return nearest ? inBox(points, view, [nearest[0] - SAME_DOT, nearest[1] - SAME_DOT], [nearest[0] + SAME_DOT, nearest[1] + SAME_DOT]) : []
}

/** The wall clock of a zone at an instant, as `2020-01-02T03:04:05`. */
export const wallClock = (time: number, zone: string): string => new Date(time + offsetOf(time, zone) * 60_000).toISOString().slice(0, 19)

/** The instant at which a zone's clocks show a time such as `2020-01-02T03:04`; NaN if it is invalid. */
export function instantOf(clock: string, zone: string): number {
  const asUtc = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d)?$/.test(clock) ? Date.parse(`${clock}Z`) : NaN
  if (Number.isNaN(asUtc)) return NaN
  return asUtc - offsetOf(asUtc - offsetOf(asUtc, zone) * 60_000, zone) * 60_000
}

/** The position in a text such as `55.68, 12.49`, latitude first. */
export function coordinatesIn(text: string): LonLat | undefined {
  const found = /^\s*(-?\d+(?:\.\d+)?)\s*,\s*(-?\d+(?:\.\d+)?)\s*$/.exec(text)
  const [lat, lon] = [Number(found?.[1]), Number(found?.[2])]
  return Math.abs(lat) <= 90 && Math.abs(lon) <= 180 ? [lon, lat] : undefined
}

/** Whether a note belongs to a day, trip or place, although the trip's days or the place's centre may have shifted. */
export function isOn(note: Note, anchor: NoteAnchor, placeId: string | undefined): boolean {
  if (note.subject === 'day' && anchor.subject === 'day') return note.date === anchor.date
  if (note.subject === 'trip' && anchor.subject === 'trip') return note.first_day <= anchor.last_day && note.last_day >= anchor.first_day
  return note.subject === 'place' && anchor.subject === 'place' && note.place?.id === placeId
}

/** Only the fields that identify a note's subject. */
export function anchorOf(note: NoteAnchor): NoteAnchor {
  if (note.subject === 'day') return { subject: 'day', date: note.date }
  return note.subject === 'place' ? { subject: 'place', lon: note.lon, lat: note.lat } : { subject: 'trip', first_day: note.first_day, last_day: note.last_day }
}

/** The title of the trip that has most nights of some days, or else of one that has any of the days. */
export function findTripName(trips: { from: number; to: number; name: string }[], first: number, last: number): string {
  const countSharedNights = ({ from, to }: (typeof trips)[number]) => Math.min(Math.max(to, from + 1), Math.max(last, first + 1)) - Math.max(from, first)
  return trips.filter(({ from, to }) => from <= last && first <= to).sort((a, b) => countSharedNights(b) - countSharedNights(a))[0]?.name ?? ''
}
