import type { DiaryDay, Mode, Move, Stay } from '../api/types'
import { type LonLat, unbroken } from './geo'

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
/** Shorter silences are not worth a word. */
export const GAP = 15 * MINUTE

/** The story of a day, without holes: what is not known is a gap, and what is still to come is ahead. */
export function partsOf(day: DiaryDay, now: number = Date.now()): Part[] {
  const [start, end] = [Date.parse(day.start), Date.parse(day.end)]
  const cut = (x: Stay | Move) => ({ from: Math.max(start, Date.parse(x.start)), to: Math.min(end, Date.parse(x.end)) })
  const known: Part[] = [
    ...day.stays.map((stay) => ({ kind: 'stay' as const, ...cut(stay), zone: stay.zone, stay })),
    ...day.moves.map((move) => ({ kind: 'move' as const, ...cut(move), zone: '', move })),
  ].sort((a, b) => a.from - b.from)
  const out: Part[] = []
  let [at, zone] = [start, day.zone]
  const silence = (to: number) => {
    const until = Math.max(at, Math.min(to, now))
    if (until - at > GAP) out.push({ kind: 'gap', from: at, to: until, zone })
    if (to > until) out.push({ kind: 'ahead', from: until, to, zone })
  }
  for (const part of known) {
    silence(part.from)
    zone = part.zone || zone
    out.push({ ...part, zone })
    at = Math.max(at, part.to)
  }
  silence(end)
  return joined(out.filter((p) => p.to > p.from))
}

/** Pieces of the same way by the same means become one. */
function joined(parts: Part[]): Part[] {
  const out: Part[] = []
  for (const part of parts) {
    const before = out.at(-1)
    if (part.kind === 'move' && before?.kind === 'move' && before.move.mode === part.move.mode && part.from - before.to < MINUTE) {
      const later = (Date.parse(part.move.start) - Date.parse(before.move.start)) / 1000
      const move: Move = {
        ...before.move, end: part.move.end, distance_m: before.move.distance_m + part.move.distance_m,
        path: [...before.move.path, ...part.move.path], seconds: [...before.move.seconds, ...part.move.seconds.map((s) => s + later)],
        points: before.move.points + part.move.points,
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

/** Cuts a way into what is known well, what is known roughly, and what is not known at all. */
export function pieces(move: Pick<Move, 'mode' | 'path' | 'seconds'>): Piece[] {
  if (move.mode === 'plane') return [{ path: greatCircle(move.path), thin: false }]
  const out: Piece[] = []
  const path = unbroken(move.path)
  path.slice(1).forEach((to, i) => {
    const from = path[i]
    const apart = (move.seconds[i + 1] ?? 0) - (move.seconds[i] ?? 0)
    if (!from || apart > JOINED) return
    const thin = apart > DENSE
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
}

const JOURNEY = 100_000

/** What a day was about. @param night the town in which one slept after it, for days that end on a journey */
export function topicOf(parts: Part[], night: string | undefined): DayTopic {
  const stays = parts.flatMap((p) => (p.kind === 'stay' ? [p] : []))
  const [first, last] = [stays[0], stays.at(-1)]
  const beds = new Set([first?.stay.place.id, last?.stay.place.id])
  const time = new Map<string, number>()
  for (const s of stays) {
    if (!beds.has(s.stay.place.id) && s.to - s.from >= 20 * MINUTE) time.set(s.stay.place.name, (time.get(s.stay.place.name) ?? 0) + s.to - s.from)
  }
  const places = [...time].sort((a, b) => b[1] - a[1]).slice(0, 2).map(([name]) => name)
  const isUnderWay = parts.at(-1)?.kind === 'move'
  const [from, to] = [first?.stay.town ?? '', (isUnderWay && night) || last?.stay.town || '']
  return { places, from, to, isJourney: from !== '' && from !== to && metresOf(parts) >= JOURNEY }
}

export const MODES: Mode[] = ['walk', 'run', 'cycle', 'car', 'bus', 'train', 'ferry', 'plane']
