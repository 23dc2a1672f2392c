import { expect, test } from 'vitest'
import type { PhotoCluster } from '../api/photos'
import { isoOf } from './format'
import { dayRuns, HEADING, indexAt, layoutOf, neighbour, positionOf, requestsFor } from './gallery'
import { markersOf, playTime, visibleBounds } from './photos'

const counts = { days: [{ day: '2020-03-02', count: 150 }, { day: '2020-03-01', count: 100 }, { day: '2019-12-31', count: 7 }], undated: 300, total: 557 }
const runs = dayRuns(counts, true)

test('a page is requested by its days, and continues with undated photos', () => {
  expect(requestsFor(runs, 0)).toEqual([{ from: '2020-03-01', to: '2020-03-03', skip: 0, limit: 200 }])
  expect(requestsFor(runs, 1)).toEqual([{ from: '2019-12-31', to: '2020-03-02', skip: 50, limit: 57 }, { undated: true, skip: 0, limit: 143 }])
  expect(requestsFor(runs, 2)).toEqual([{ undated: true, skip: 143, limit: 200 }])
  expect(requestsFor(dayRuns({ ...counts, undated: 0 }, false), 1)).toEqual([{ from: '2020-03-02', to: '2020-03-03', skip: 93, limit: 200 }])
})

test('each month starts a row, and the arrow keys keep the column', () => {
  const layout = layoutOf(runs, 400, 100)
  expect(layout.sections.map((s) => [s.key, s.first, s.count])).toEqual([['2020-03', 0, 250], ['2019-12', 250, 7], ['', 257, 300]])
  expect(positionOf(layout, 251)).toEqual([100, 2 * HEADING + 6300])
  expect(indexAt(layout, 2 * HEADING + 6401)).toBe(254)
  expect([neighbour(layout, 249, 1), neighbour(layout, 253, -1), neighbour(layout, 5, -1), neighbour(layout, 1, -1)]).toEqual([251, 249, 1, 1])
})

test('a million photos fit into the tallest element that browsers allow', () => {
  const days = Array.from({ length: 5000 }, (_, i) => ({ day: isoOf(20_000 - i), count: 200 }))
  expect(layoutOf(dayRuns({ days, undated: 0, total: 1e6 }, true), 350, 110).height).toBeLessThan(17_000_000)
})

test('markers that would overlap are merged, also across the antimeridian', () => {
  const cluster = (lon: number, count: number): PhotoCluster => ({ count, bbox: [lon, 0, lon, 0], photo: { id: String(lon), at: [lon, 0] } })
  const markers = markersOf([cluster(-179, 1), cluster(179, 5), cluster(10, 2)], 2, 64)
  expect(markers.map((m) => [m.photo.id, m.count, m.bbox])).toEqual([['179', 6, [179, 0, 181, 0]], ['10', 2, [10, 0, 10, 0]]])
  expect(visibleBounds({ lon: 0, lat: 0, zoom: 0 }, 1000, 100).filter((_, i) => i % 2 === 0)).toEqual([-180, 180])
})

test('the length of a video is written like a clock', () => expect([0.2, 59.6, 3725].map(playTime)).toEqual(['0:01', '1:00', '1:02:05']))
