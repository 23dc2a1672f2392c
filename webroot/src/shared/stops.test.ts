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

/** A day of hourly steps, in which `plane` is a flight. */
function travel(...steps: (keyof typeof LATITUDES | 'plane')[]): SharedDay {
  const timed = steps.map((step, hour) => ({ step, start: `2025-05-09T1${hour}:00:00Z`, end: `2025-05-09T1${hour + 1}:00:00Z` }))
  return {
    ...dayIn(),
    stays: timed.flatMap(({ step, ...times }) => (step === 'plane' ? [] : dayIn(step).stays.map((stay) => ({ ...stay, ...times })))),
    routes: timed.flatMap(({ step, ...times }) => (step === 'plane' ? [{ ...times, zone: 'UTC', mode: 'plane' as const, distance_m: 900_000, path: [] }] : [])),
  }
}

it.each([
  ['in the air', travel('Hoofddorp', 'plane', 'Porto', 'plane'), travel('plane', 'Lisbon')],
  ['in the airport', travel('Hoofddorp', 'plane', 'Porto'), travel('Porto', 'plane', 'Lisbon')],
])('makes no stop of a change of planes with a night %s', (_, out, arrival) => {
  const stops = stopsOf([out, arrival, travel('Lisbon'), travel('Lisbon', 'plane', 'Porto'), travel('Porto', 'plane', 'Hoofddorp')])
  expect(stops.map(({ stay, days }) => [stay?.town, days.length])).toEqual([['Lisbon', 5]])
  expect(boundsOfStops(stops)).toEqual([0, 38, 0, 38])
  expect(stopsOf([out, arrival]).map(({ stay }) => stay?.town)).toEqual(['Lisbon'])
})

it('keeps days without stays', () => {
  const days = [dayIn(), dayIn()]
  expect(stopsOf(days)).toEqual([{ stay: undefined, days }])
  expect(boundsOfStops(stopsOf(days))).toBeUndefined()
})
