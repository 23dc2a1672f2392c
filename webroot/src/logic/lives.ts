import type { DiaryDay, Mode, Move, Overview, Stay, Town } from '../api/types'
import { dayOf, isoOf } from '../words/format'
import { Life, UNKNOWN } from './life'
import { GAP } from './story'

const town = (name: string, country: string, hue: number, lon = 5, lat = 52): Town => ({ name, country, hue, lon, lat })

/** The towns of the lives below, by number. The last one has no name: it is a night at sea. */
const TOWNS = [town('Utrecht', 'NL', 0), town('Ghent', 'BE', 1), town('Bologna', 'IT', 2), town('Rome', 'IT', 3), town('Naples', 'IT', 4), town('Copenhagen', 'DK', 5), town('', '', 6)]
export const [UTRECHT, GHENT, BOLOGNA, ROME, NAPLES, COPENHAGEN, SEA] = [0, 1, 2, 3, 4, 5, 6]

/** A life for tests, from its nights. The first town is home, unless homes are given; all other nights are trips. */
export function lifeOf(first: string, nights: [town: number, days: number][], homes?: Overview['homes']): Life {
  const start = dayOf(first)
  const days = nights.reduce((sum, [, n]) => sum + n, 0)
  const lived = homes ?? [{ from: first, to: isoOf(start + days - 1), town: nights[0]?.[0] ?? 0, place: 'Home' }]
  const trips: Overview['trips'] = []
  const countries = new Map<string, [number, number][]>()
  let at = 0
  let trip: Overview['trips'][number] | undefined
  for (const [town, n] of nights) {
    const [from, to] = [isoOf(start + at), isoOf(start + Math.min(at + n, days - 1))]
    if (town === UNKNOWN || lived.some((h) => h.town === town && h.from <= from && h.to >= from)) trip = undefined
    else {
      if (!trip) trips.push((trip = { from, to, nights: 0, stops: [] }))
      trip.stops.push([town, n])
      trip.nights += n
      trip.to = to
    }
    const code = TOWNS[town]?.country
    if (code) countries.set(code, [...(countries.get(code) ?? []), [at, n]])
    at += n
  }
  const km = new Array<number>(days).fill(0)
  return new Life({ first, days, towns: TOWNS, nights, km, homes: lived, trips, countries: [...countries].map(([code, days]) => ({ code, days })), years: [] })
}

const told = { points: 9, why: '', sources: [] }

/** A stay for tests. Times are ISO instants. */
export const stayOf = (start: string, end: string, name: string, town: string, zone = 'UTC'): Stay =>
  ({ ...told, start, end, place: { id: name, name }, town, zone, ...(town === 'Rome' ? { lon: 12.5, lat: 41.9 } : { lon: 5, lat: 52 }), country: 'Netherlands', country_code: 'NL', hue: 0 })

/** A way for tests, with a position for each number of seconds. */
export const moveOf = (start: string, end: string, mode: Mode, distance_m: number, path: Move['path'] = [], seconds: number[] = []): Move => ({ ...told, start, end, mode, distance_m, path, seconds })

/** A local day for tests, from one midnight to the next, with the gaps that the server would report. */
export const diaryOf = (date: string, start: string, end: string, stays: Stay[], moves: Move[] = [], zone = 'UTC'): DiaryDay => {
  const known = [...stays, ...moves].sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
  const gaps = [start, ...known.map((k) => k.end)].map((from, i) => ({ start: from, end: known[i]?.start ?? end })).filter((g) => Date.parse(g.end) - Date.parse(g.start) > GAP)
  return { date, start, end, zone, stays, moves, gaps }
}
