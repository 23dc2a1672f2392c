import { expect, test } from 'vitest'
import type { ShardRegion } from '../api/shards'
import { type LonLat, offsetIn } from './geo'
import { capitalOf, namedCountries, outlineOf, viewOfRegions } from './regions'

const square = (west: number, east: number): LonLat[] => [[west, 0], [east, 0], [east, 90], [west, 0]]
const region = (countries: string[], ...polygons: LonLat[][][]): ShardRegion => ({ shard: 'eu', countries, area: polygons.length ? { type: 'MultiPolygon', coordinates: polygons } : null })

test('countries are sorted by name, not by code', () => {
  expect(namedCountries(['DE', 'CH', 'FR']).map(({ name }) => name)).toEqual(['France', 'Germany', 'Switzerland'])
})

test('each polygon and each hole is a closed part of the outline', () => {
  expect(outlineOf(region([], [square(-90, 0), square(-45, -9)], [square(0, 90)])).match(/M[\d.]+,0.5 |Z/g)).toEqual(['M0.25,0.5 ', 'Z', 'M0.375,0.5 ', 'Z', 'M0.5,0.5 ', 'Z'])
  expect(outlineOf(region(['DE']))).toBe('')
})

test('regions around the world fit a phone, and a country without towns is left out', () => {
  const view = viewOfRegions([region(['US', 'AQ']), region(['NZ'])], 340, 240)
  for (const at of ['US', 'NZ'].map((code) => capitalOf(code) ?? [NaN, NaN] satisfies LonLat)) {
    const [x, y] = offsetIn(view, at)
    expect(Math.abs(x)).toBeLessThan(170)
    expect(Math.abs(y)).toBeLessThan(120)
  }
})
