import type { Part } from './story'

const at = (time: string) => Date.parse(`2026-06-14T${time}:00Z`)
const span = (from: string, to: string) => ({ from: at(from), to: at(to), zone: 'UTC' })
const times = (from: string, to: string) => ({ start: new Date(at(from)).toISOString(), end: new Date(at(to)).toISOString(), points: 9, why: '', sources: [] })
const way = (from: string, to: string, mode: 'cycle' | 'train' | 'walk', metres: number): Part => ({
  kind: 'move', ...span(from, to), move: { ...times(from, to), mode, distance_m: metres, path: [], seconds: [] },
})
const stay = (from: string, to: string, name: string, town: string, hue: number): Part => ({
  kind: 'stay', ...span(from, to),
  stay: { ...times(from, to), lon: 12.54, lat: 55.97, place: { id: name, name }, town, country: 'Denmark', country_code: 'DK', hue, zone: 'UTC' },
})

/** A made-up part of a day with every kind of row. */
export const STORY: Part[] = [
  way('10:50', '11:45', 'cycle', 14_000),
  stay('11:45', '14:30', 'Louisiana', 'Humlebæk', 8),
  { kind: 'gap', ...span('14:30', '16:32') },
  way('16:32', '17:19', 'train', 46_000),
  way('17:19', '17:37', 'walk', 1300),
  stay('17:37', '21:00', 'Home', 'Copenhagen', 4),
]
