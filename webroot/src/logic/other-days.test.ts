import { expect, test } from 'vitest'
import type { Overview, Year } from '../api/types'
import { routeOfTown } from '../life/scene'
import { dayOf } from '../words/format'
import { Life, sameDate } from './life'
import { dayAt, draw, runs, yearsLayout } from './ribbon'
import { townId } from './titles'

const [first, second] = [dayOf('1919-05-01'), dayOf('2013-11-26')]
const days = second - first + 3
const year = (y: number): Year => ({ year: y, days: 1, distance_m: {}, minutes: {}, nights_away: 0, trips: 0, countries: [], towns: 0, places: 0, best: [] })
const overview: Overview = {
  first: '1919-05-01', days, towns: [{ name: 'Himeji', country: 'JP', hue: 1, lon: 134.7, lat: 34.8, from_photos: true }],
  nights: [[-1, days - 3], [0, 1], [-1, 2]], last_seen: [[days - 3, 1]], other_days: [[0, 1], [days - 3, 1], [days - 1, 1]],
  km: [], homes: [], trips: [], countries: [], years: [year(1919), year(2013)],
}
const life = new Life(overview)

test('days with photos or emails count, but are no timeline', () => {
  expect([life.days, life.hasTimeline, life.lastLocated]).toEqual([3, false, undefined])
})

test('a town that is known only from photos leads to them', () => {
  expect(overview.towns.map((town) => routeOfTown(life, townId(town)))).toEqual([{ page: 'search', search: { kind: 'media', place: 'Himeji' } }])
})

test('empty decades take no rows, and every known day can be reached', () => {
  const layout = yearsLayout(life, 3660, 264)
  expect(sameDate(life, second).map((d) => d.year)).toEqual([1919, 2013])
  const all = runs(life, life.first, life.last, layout)
  const known = all.filter((r) => r.hasEntries || r.town === 0)
  expect(known.map((r) => dayAt(life, layout, r.x + 1, r.y))).toEqual([first, second, second + 2])
  expect(draw(life, all, layout).bands.map(([colour]) => colour)).toEqual(['var(--edge)'])
})
