import { expect, it } from 'vitest'
import { boundsOfStops, stopsOf, topicOf } from './stops'
import type { SharedDay } from './view'

const LATITUDES = { Hoofddorp: 52, Lisbon: 38, Porto: 41 }
const TIME = '2025-05-09T10:00:00Z'
const dayIn = (...towns: (keyof typeof LATITUDES)[]): SharedDay =>
  ({ date: '', distance_m: 0, routes: [], photos: [], stays: towns.map((town) => ({ start: TIME, end: TIME, zone: 'UTC', lon: 0, lat: LATITUDES[town], name: town, town, country: '' })) })

it('leaves the airport at home out of the stops, the map and the first day', () => {
  const first = dayIn('Hoofddorp', 'Lisbon')
  const stops = stopsOf([first, dayIn(), dayIn('Lisbon', 'Porto'), dayIn('Porto', 'Hoofddorp')])
  expect(stops.map(({ stay, days }) => [stay?.town, days.length])).toEqual([['Lisbon', 2], ['Porto', 2]])
  expect(boundsOfStops(stops)).toEqual([0, 38, 0, 41])
  expect(stops[0] && topicOf(first, stops[0], true)).toBe('Lisbon')
})

it('keeps days without stays', () => {
  const days = [dayIn(), dayIn()]
  expect(stopsOf(days)).toEqual([{ stay: undefined, days }])
  expect(boundsOfStops(stopsOf(days))).toBeUndefined()
})
