import { expect, test } from 'vitest'
import type { Circle, Geofence, Geometry, Ring, Shape } from '../api/geofences'
import { distance } from './geo'
import { anchorOf, circleAfter, circleThrough, extentOf, geofenceAt, handlesOf, matching, partsOf, requestOfFile, withRing, yearsOf } from './geofences'

const square = (lon: number, lat: number, side: number): Ring => [[lon, lat], [lon + side, lat], [lon + side, lat + side], [lon, lat + side], [lon, lat]]
const geofence = (name: string, shape: Shape): Geofence => ({ ...shape, id: name, name, created: '', bbox: extentOf(partsOf(shape).flat(2)) ?? [0, 0, 0, 0], inside: [] })
const CIRCLE: Circle = { shape: 'circle', lon: 13.4, lat: 52.5, radius: 250 }
const ISLANDS: Geometry = { type: 'MultiPolygon', coordinates: [[square(178, 0, 4), square(179, 1, 2)], [square(170, 0, 1)]] }

test('the outline of a circle has its radius, also far north and at the antimeridian', () => {
  for (const circle of [CIRCLE, { ...CIRCLE, lon: 179.9, lat: 70, radius: 500_000 }]) {
    const ring = partsOf(circle).flat(2)
    for (const point of ring) expect(distance(point, [circle.lon, circle.lat])).toBeCloseTo(circle.radius, 3)
    expect(circleThrough(ring)).toEqual(circle)
  }
})

test('moving the handles of a circle keeps its radius, and scaling them keeps its centre', () => {
  expect(circleAfter(CIRCLE, handlesOf(CIRCLE).map(([lon, lat]) => [lon + 170, lat]))).toEqual({ ...CIRCLE, lon: -176.6 })
  expect(circleAfter(CIRCLE, handlesOf({ ...CIRCLE, radius: 400 }))).toEqual({ ...CIRCLE, radius: 400 })
})

test('editing one ring keeps all other holes and parts', () => {
  expect(withRing(ISLANDS, { part: 0, ring: 0 }, square(177, 0, 5), false).coordinates).toEqual([[square(177, 0, 5), square(179, 1, 2)], [square(170, 0, 1)]])
  expect(withRing(ISLANDS, { part: 0, ring: 1 }, square(179.5, 1, 2), true).coordinates).toEqual([[square(178, 0, 4), square(179.5, 1, 2)], [square(170, 0, 1)]])
})

test('holes move with their outline', () => {
  const [moved, other] = partsOf({ shape: 'polygon', geometry: withRing(ISLANDS, { part: 0, ring: 0 }, square(168, 0, 4), true) })
  expect(moved?.[1]?.[0]).toEqual([expect.closeTo(169, 9), expect.closeTo(1, 9)])
  expect(other).toEqual([square(170, 0, 1)])
})

test('a click finds the smallest geofence, across the antimeridian and not in a hole', () => {
  const all = [geofence('islands', { shape: 'polygon', geometry: ISLANDS }), geofence('hut', { ...CIRCLE, lon: 178.5, lat: 0.5 })]
  expect([geofenceAt(all, [-178.5, 0.5])?.id, geofenceAt(all, [178.5, 0.5])?.id, geofenceAt(all, [180, 2])]).toEqual(['islands', 'hut', undefined])
  expect(all.map(anchorOf)).toEqual([[178, 0], [178.5, 0.5]])
})

test('the search ignores case and accents, finds occupants and lists occupied geofences first', () => {
  const all = [geofence('Café', CIRCLE), { ...geofence('Work', CIRCLE), inside: [{ device: 'p', name: 'Pixel', own: true, since: null }] }]
  expect(['', ' CAFE', 'pix', 'gym'].map((text) => matching(all, text).map((g) => g.name))).toEqual([['Work', 'Café'], ['Café'], ['Work'], []])
})

test('a file lends its name only to GeoJSON without one', () => {
  expect(requestOfFile('{"type":"Polygon"}', 'Park.geojson')).toEqual({ type: 'Polygon', name: 'Park' })
  expect(requestOfFile('{"properties":{"name":"Zoo"}}', 'a.json')).toEqual({ properties: { name: 'Zoo' } })
  for (const text of ['{"type":', '[]', 'null']) expect(requestOfFile(text, 'a.json')).toBeUndefined()
})

test('years without visits stay in the chart', () => {
  const years = yearsOf([{ month: '2019-07', count: 2, seconds: 60 }, { month: '2019-12', count: 1, seconds: 30 }, { month: '2021-01', count: 1, seconds: 5 }])
  expect(years.map((y) => [y.year, y.count, y.seconds])).toEqual([[2021, 1, 5], [2020, 0, 0], [2019, 3, 90]])
  expect(years[2]?.months[6]?.count).toBe(2)
  expect(yearsOf([])).toEqual([])
})
