import type { Outlier } from '../api/edits'
import type { Bounds, Day } from '../api/types'
import { boundsOf, distance, type LonLat } from './geo'
import { breaksOf, GAP, type Piece, pieces } from './story'

/** The recorded points of a day as lines, for days without a story. */
export interface Track {
  pieces: Piece[]
  /** Points before and after each silence, and a point that is alone. */
  ends: LonLat[]
  points: number
  metres: number
  /** Of its lines, or of its points if they make none. */
  bounds: Bounds | undefined
}

/** How many points the rest of a line may be shortened to. */
const MOST = 20_000

/** The points of a day, in order of time. Nobody knows by which means one moved. @param others sources that are not the person's */
export function trackOf(day: Pick<Day, 'fixes'>, others: string[], outliers: Outlier[] = []): Track {
  const column = (name: string) => day.fixes.columns.indexOf(name)
  const [t, x, y] = [column('time'), column('lon'), column('lat')]
  const source = column('source')
  const runs = outliers.map((run) => [Date.parse(run.start), Date.parse(run.end)] as const)
  const isIgnored = (time: number) => runs.some(([start, end]) => time >= start && time <= end)
  const rows = day.fixes.rows.filter((row) => !others.includes(String(row[source])) && !isIgnored(Number(row[t])))
  const every = Math.ceil(rows.length / MOST)
  const all = rows
    .filter((_, i) => i % every === 0)
    .map((row) => ({ time: new Date(row[t] as string | number).getTime(), at: [Number(row[x]), Number(row[y])] as LonLat }))
    .sort((a, b) => a.time - b.time)
  const start = all[0]?.time ?? 0
  const path = all.map((p) => p.at)
  const route = { mode: 'cycle' as const, path, seconds: all.map((p) => (p.time - start) / 1000) }
  const known = pieces(route)
  const metres = all.reduce((sum, p, i) => sum + (p.time - (all[i - 1]?.time ?? -Infinity) <= GAP ? distance(path[i - 1] ?? p.at, p.at) : 0), 0)
  return { pieces: known, ends: path.length === 1 ? path : breaksOf(route), points: rows.length, metres, bounds: boundsOf(known.length ? known.flatMap((p) => p.path) : path) }
}
