import type { Bounds, Entry } from '../api/types'
import { boundsOf, type LonLat } from '../logic/geo'
import { breaksOf, type Part, pieces, positionAt } from '../logic/story'
import type { Colour, Disc, Marks, Way } from '../map/scene'

/** The routes of a day. Where a line stops at a silence or a gap, its end is an open ring. */
export function waysOf(parts: Part[]): { ways: Way[]; ends: LonLat[] } {
  const ways: Way[] = []
  const ends: LonLat[] = []
  parts.forEach((p, i) => {
    if (p.kind !== 'move') return
    ways.push(...pieces(p.move).map((piece) => ({ ...piece, mode: p.move.mode })))
    ends.push(...breaksOf(p.move))
    if (parts[i - 1]?.kind === 'gap') ends.push(...p.move.path.slice(0, 1))
    if (parts[i + 1]?.kind === 'gap') ends.push(...p.move.path.slice(-1))
  })
  return { ways, ends }
}

const radius = (milliseconds: number): number => 4 + Math.sqrt(milliseconds / 60_000) * 0.42

/** The places of a day, each once and as large as the time spent there. */
export function discsOf(parts: Part[]): Disc[] {
  const discs = new Map<string, Disc & { time: number }>()
  for (const p of parts) {
    if (p.kind !== 'stay') continue
    const { id, name } = p.stay.place
    const time = (discs.get(id)?.time ?? 0) + p.to - p.from
    discs.set(id, { id, at: [p.stay.lon, p.stay.lat], colour: `--town${p.stay.hue}` as Colour, name, radius: radius(time), rank: -time, time })
  }
  return [...discs.values()]
}

/** The placemarks among a day's entries. Their names yield to those of its places. */
export const placemarkDiscs = (entries: Entry[]): Disc[] =>
  entries.flatMap(({ id, kind, at, title = '' }): Disc[] => (kind === 'place' && at ? [{ id, at, colour: '--dim', name: title, radius: 5, rank: 0 }] : []))

/** A ring around where one was at a moment. */
export function ringAt(parts: Part[], discs: Disc[], moment: number | undefined): Marks {
  const at = moment === undefined ? undefined : positionAt(parts, moment)
  if (!at || moment === undefined) return { rings: [], lines: [] }
  const part = parts.find((p) => moment >= p.from && moment < p.to)
  const disc = part?.kind === 'stay' ? discs.find((d) => d.id === part.stay.place.id) : undefined
  return { rings: [{ at, radius: disc ? disc.radius + 5 : 7 }], lines: [] }
}

/** What the map of a day shows: all its places and ways. */
export const boundsOfDay = (parts: Part[]): Bounds | undefined =>
  boundsOf(parts.flatMap((p): LonLat[] => (p.kind === 'stay' ? [[p.stay.lon, p.stay.lat]] : p.kind === 'move' ? p.move.path : [])))

/** The moves that lie mostly within a workout, or that it lies mostly within. */
export const movesDuring = (parts: Part[], { start, end = start }: Entry): Part[] =>
  parts.filter((p) => p.kind === 'move' && 2 * (Math.min(end, p.to) - Math.max(start, p.from)) > Math.min(p.to - p.from, end - start))
