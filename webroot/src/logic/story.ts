import type { DiaryDay, Mode, Move, Stay } from '../api/types'
import { distance, type LonLat, unbroken } from './geo'

/** What happened in some time of a day. All times are UTC milliseconds, cut to the day. */
export type Part = { from: number; to: number; zone: string } & (
  | { kind: 'stay'; stay: Stay }
  | { kind: 'move'; move: Move }
  /** Nothing is known. With `metres`, it is a way that still goes on: only the next stay makes a move of it. */
  | { kind: 'gap'; metres?: number }
  /** It has not happened yet. */
  | { kind: 'ahead' }
)

const MINUTE = 60_000
/** A phone may send this late, so a silence that began more recently is not shown yet. */
export const GAP = 15 * MINUTE

/** The stays, moves and gaps of a day in order. What is still to come is ahead. */
export function partsOf(day: DiaryDay, now: number = Date.now()): Part[] {
  const [start, end] = [Date.parse(day.start), Date.parse(day.end)]
  const cut = (x: { start: string; end: string }) => ({ from: Math.max(start, Date.parse(x.start)), to: Math.min(end, Date.parse(x.end)) })
  const parts: Part[] = [
    ...day.stays.map((stay): Part => ({ kind: 'stay', ...cut(stay), zone: stay.zone, stay })),
    ...day.moves.map((move): Part => ({ kind: 'move', ...cut(move), zone: (Date.parse(move.start) > start && move.start_zone) || '', move })),
    ...day.gaps.map(cut).flatMap(({ from, to }): Part[] => {
      const until = Math.max(from, Math.min(to, now))
      return [...(now - from > GAP ? [{ kind: 'gap' as const, from, to: until, zone: '' }] : []), { kind: 'ahead', from: until, to, zone: '' }]
    }),
  ]
  let zone = day.zone
  return joined(parts.filter((p) => p.to > p.from).sort((a, b) => a.from - b.from).map((p) => ({ ...p, zone: (zone = p.zone || zone) })))
}

/** Whether a stay or move began before the day that shows it, and whether it ends after it. */
export function overhang(p: Part): { before: boolean; after: boolean } {
  const whole = p.kind === 'stay' ? p.stay : p.kind === 'move' ? p.move : undefined
  return { before: !!whole && Date.parse(whole.start) < p.from, after: !!whole && Date.parse(whole.end) > p.to }
}

/** Whether a part is a stay or a move. */
export const isKnown = (p: Part | undefined): p is Part & { kind: 'stay' | 'move' } => p?.kind === 'stay' || p?.kind === 'move'

/** Pieces of the same way by the same means become one. */
function joined(parts: Part[]): Part[] {
  const out: Part[] = []
  for (const part of parts) {
    const before = out.at(-1)
    if (part.kind === 'move' && before?.kind === 'move' && before.move.mode === part.move.mode && before.move.mode_detail === part.move.mode_detail && part.from - before.to < MINUTE) {
      const later = (Date.parse(part.move.start) - Date.parse(before.move.start)) / 1000
      const move: Move = {
        ...before.move, end: part.move.end, distance_m: before.move.distance_m + part.move.distance_m,
        path: [...before.move.path, ...part.move.path], seconds: [...before.move.seconds, ...part.move.seconds.map((s) => s + later)],
        points: before.move.points + part.move.points, ...(part.move.to && { to: part.move.to }),
      }
      out[out.length - 1] = { ...before, to: part.to, move }
    } else out.push(part)
  }
  return out
}

/** Distance travelled in these parts. Of a way that goes on after midnight, each day has its share. */
export function metresOf(parts: Part[]): number {
  return parts.reduce((sum, p) => {
    if (p.kind !== 'move') return sum
    const length = Date.parse(p.move.end) - Date.parse(p.move.start)
    return sum + p.move.distance_m * (length > 0 ? Math.min(1, (p.to - p.from) / length) : 1)
  }, 0)
}

/** Where one was at a moment, or undefined if nobody knows. */
export function positionAt(parts: Part[], moment: number): LonLat | undefined {
  const part = parts.find((p) => moment >= p.from && moment < p.to)
  if (part?.kind === 'stay') return [part.stay.lon, part.stay.lat]
  if (part?.kind !== 'move') return undefined
  const { mode, start } = part.move
  const path = mode === 'plane' ? greatCircle(part.move.path) : unbroken(part.move.path)
  const seconds = mode === 'plane' ? path.map((_, i) => ((part.move.seconds.at(-1) ?? 0) * i) / (path.length - 1)) : part.move.seconds
  const since = (moment - Date.parse(start)) / 1000
  const next = seconds.findIndex((s) => s >= since)
  const i = next < 0 ? path.length - 1 : Math.max(1, next)
  const [a, b] = [path[i - 1], path[i]]
  const [from, to] = [seconds[i - 1] ?? 0, seconds[i] ?? 0]
  if (!a || !b) return a ?? b
  const share = to > from ? Math.max(0, Math.min(1, (since - from) / (to - from))) : 1
  return [a[0] + (b[0] - a[0]) * share, a[1] + (b[1] - a[1]) * share]
}

/** A piece of a way as it is drawn: dense positions as one smooth line, others as straight pieces. */
export interface Piece {
  path: LonLat[]
  thin: boolean
}

/** Up to so many seconds apart, positions are one line; up to the second number they are joined; then nobody knows. */
const DENSE = 60
const JOINED = 900

type Route = Pick<Move, 'mode' | 'path' | 'seconds'> & { points?: number }

/** Whether a move was reported or added rather than recorded, so that only its ends are known. */
const isReported = (move: Route): boolean => move.points !== undefined && move.points <= 2

/** Whether no line is drawn from a position to the next. Flights, crossings and reported moves are known without points. */
const breaksAfter = (move: Route, i: number): boolean =>
  move.mode !== 'plane' && move.mode !== 'ferry' && !isReported(move) && (move.seconds[i + 1] ?? 0) - (move.seconds[i] ?? 0) > JOINED

/** The positions before and after each silence that breaks the line of a move. */
export const breaksOf = (move: Route): LonLat[] => move.path.filter((_, i) => breaksAfter(move, i) || (i > 0 && breaksAfter(move, i - 1)))

/** Cuts a way into what is known well, what is known roughly, and what is not known at all. */
export function pieces(move: Route): Piece[] {
  if (move.mode === 'plane') return [{ path: greatCircle(move.path), thin: false }]
  const out: Piece[] = []
  const path = unbroken(move.path)
  path.slice(1).forEach((to, i) => {
    const from = path[i]
    const apart = (move.seconds[i + 1] ?? 0) - (move.seconds[i] ?? 0)
    if (!from || breaksAfter(move, i)) return
    const thin = apart > DENSE || isReported(move)
    const before = out.at(-1)
    if (before?.thin === thin && before.path.at(-1) === from) before.path.push(to)
    else out.push({ path: [from, to], thin })
  })
  return out.map((p) => (p.thin ? p : { ...p, path: smooth(p.path) }))
}

/** Cuts the corners of a line (Chaikin 1974), so that it runs through the middle of its points. */
export function smooth(path: LonLat[], times = 2): LonLat[] {
  const [first, last] = [path[0], path.at(-1)]
  if (!times || path.length < 3 || !first || !last) return path
  const out: LonLat[] = [first]
  path.slice(1).forEach(([x, y], i) => {
    const [u, v] = path[i] ?? first
    out.push([u + (x - u) / 4, v + (y - v) / 4], [u + ((x - u) * 3) / 4, v + ((y - v) * 3) / 4])
  })
  out.push(last)
  return smooth(out, times - 1)
}

/** The way of a plane: the shortest one around the globe from the first position to the last. */
export function greatCircle(path: LonLat[], steps = 64): LonLat[] {
  const [a, b] = [path[0], path.at(-1)]
  if (!a || !b) return []
  const rad = Math.PI / 180
  const vector = ([lon, lat]: LonLat) => [Math.cos(lat * rad) * Math.cos(lon * rad), Math.cos(lat * rad) * Math.sin(lon * rad), Math.sin(lat * rad)]
  const [p, q] = [vector(a), vector(b)]
  const angle = Math.acos(Math.min(1, p.reduce((s, v, i) => s + v * (q[i] ?? 0), 0)))
  if (angle < 1e-6) return [a, b]
  const line = Array.from({ length: steps + 1 }, (_, i): LonLat => {
    const [s, t] = [Math.sin((1 - i / steps) * angle) / Math.sin(angle), Math.sin((i / steps) * angle) / Math.sin(angle)]
    const [x = 0, y = 0, z = 0] = p.map((v, k) => v * s + (q[k] ?? 0) * t)
    return [Math.atan2(y, x) / rad, Math.asin(Math.max(-1, Math.min(1, z))) / rad]
  })
  return unbroken(line)
}

interface DayTopic {
  /** Where one was apart from home and the bed, the longest stay first, at most two. */
  places: string[]
  /** The towns in which the day began and ended. */
  from: string
  to: string
  /** Whether these lie so far apart that the journey was the day. */
  isJourney: boolean
  /** Whether the journey began on the day before, and whether it ends on the next. */
  began: boolean
  continues: boolean
}

const JOURNEY = 100_000
/** A day is named after its ends only if the straight line between them is at least this share of its distance. */
const DIRECT = 1 / 3

function endOf(p: Part | undefined, end: 'from' | 'to'): { town: string; lon: number; lat: number } | undefined {
  return p?.kind === 'stay' ? p.stay : p?.kind === 'move' ? p.move[end] : undefined
}

/** What a day was about. @param night the town of the night after it, for days that end on a journey @param home the id of the home */
export function topicOf(parts: Part[], night: string | undefined, home?: string): DayTopic {
  const stays = parts.flatMap((p) => (p.kind === 'stay' ? [p] : []))
  const beds = new Set([home, ...[parts[0], parts.at(-1)].map((p) => (p?.kind === 'stay' ? p.stay.place.id : undefined))])
  const time = new Map<string, number>()
  for (const s of stays) {
    if (!beds.has(s.stay.place.id) && s.to - s.from >= 20 * MINUTE) time.set(s.stay.place.name, (time.get(s.stay.place.name) ?? 0) + s.to - s.from)
  }
  const places = [...time].sort((a, b) => b[1] - a[1]).slice(0, 2).map(([name]) => name)
  const [first, last] = [parts.find(isKnown), parts.findLast(isKnown)]
  const [a, b] = [endOf(first, 'from') ?? stays[0]?.stay, endOf(last, 'to') ?? stays.at(-1)?.stay]
  const isUnderWay = parts.at(-1)?.kind === 'move'
  const [from, to] = [a?.town ?? '', (isUnderWay && night) || b?.town || '']
  const metres = metresOf(parts)
  const isDirect = isUnderWay || !a || !b || distance([a.lon, a.lat], [b.lon, b.lat]) >= DIRECT * metres
  const began = first?.kind === 'move' && overhang(first).before
  const continues = last?.kind === 'move' && overhang(last).after
  return { places, from, to, isJourney: (began || from !== '') && from !== to && metres >= JOURNEY && isDirect, began, continues }
}

export const MODES: Mode[] = ['walk', 'run', 'cycle', 'car', 'bus', 'train', 'ferry', 'plane']

const DETAILS: Partial<Record<Mode, string[]>> = {
  walk: ['hiking', 'wheelchair'], cycle: ['e_bike', 'scooter'], car: ['taxi', 'motorcycle'], train: ['subway', 'tram', 'light_rail', 'funicular', 'cable_car'], ferry: ['boat'],
}

/** Every travel mode that a day can show: each mode by itself, followed by its details. */
export const MODE_CHOICES = MODES.flatMap((mode) => ['', ...(DETAILS[mode] ?? [])].map((mode_detail) => ({ mode, mode_detail })))
