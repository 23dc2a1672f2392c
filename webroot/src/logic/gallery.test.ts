import { expect, test } from 'vitest'
import type { PhotoCluster } from '../api/photos'
import { isoOf } from '../words/format'
import { dayRuns, requestsFor } from './gallery'
import { BLOCK, boxOf, HEADING, layoutOf, lineAt, neighbour } from './gallery-layout'
import { aspectOf, clockValue, exposureParts, markersOf, playTime, uniqueName, visibleBounds } from './photos'

const counts = { days: [{ day: '2020-03-02', count: 150 }, { day: '2020-03-01', count: 100 }, { day: '2019-12-31', count: 7 }], undated: 300, total: 557 }
const runs = dayRuns(counts, true)

test('a page is requested by its days, and continues with undated photos', () => {
  expect(requestsFor(runs, 0)).toEqual([{ from: '2020-03-01', to: '2020-03-03', skip: 0, limit: 200 }])
  expect(requestsFor(runs, 1)).toEqual([{ from: '2019-12-31', to: '2020-03-02', skip: 50, limit: 57 }, { undated: true, skip: 0, limit: 143 }])
  expect(requestsFor(runs, 2)).toEqual([{ undated: true, skip: 143, limit: 200 }])
  expect(requestsFor(dayRuns({ ...counts, undated: 0 }, false), 1)).toEqual([{ from: '2020-03-02', to: '2020-03-03', skip: 93, limit: 200 }])
})

const shapes = (count: number, aspect: number) => new Float32Array(count).fill(aspect)

test('short months share a row, and photos keep their shape', () => {
  const days = dayRuns({ days: [{ day: '2020-03-02', count: 2 }, { day: '2020-02-01', count: 1 }, { day: '2020-01-01', count: 3 }], undated: 20, total: 26 }, true)
  const aspects = shapes(26, 1.5).fill(0.5, 2, 3)
  const layout = layoutOf(days, aspects, 800, 100)
  expect(layout.sections.map((s) => [s.key, s.left, s.top])).toEqual([['2020-03', 0, 0], ['2020-02', 324, 0], ['2020-01', 0, 152], ['', 0, 304]])
  expect(boxOf(layout, 2)).toEqual({ left: 324, top: HEADING, width: 50, height: 100 })
  expect(boxOf(layout, 25).left + boxOf(layout, 25).width).toBeCloseTo(800)
  expect(lineAt(layout, 152 + HEADING)?.first).toBe(3)
  expect([neighbour(layout, 2, 1), neighbour(layout, 4, -1), neighbour(layout, 1, -1), neighbour(layout, 25, 1)]).toEqual([5, 1, 1, 25])
})

test('the shapes of one page do not change the rows far from it', () => {
  const rowsFrom = (aspects: Float32Array) => layoutOf(runs, aspects, 1000, 150).lines.filter((line) => line.first >= 200).map((line) => [line.first, line.height])
  expect(rowsFrom(shapes(557, 1.5).fill(0.75, 0, 200 - BLOCK))).toEqual(rowsFrom(shapes(557, 1.5)))
})

test('a rotated photo is upright, and its clock and exposure are written as usual', () => {
  const photo = { id: 'a', start: Date.UTC(2020, 5, 1, 22, 30), zone: 'Asia/Tokyo', file: { id: 'a', type: 'image/jpeg', bytes: 1, width: 400, height: 300, rotated: true } }
  expect([aspectOf(photo), clockValue(photo, 'UTC')]).toEqual([0.75, '2020-06-02T07:30'])
  expect(exposureParts({ fNumber: 2.8, exposureSeconds: 0.004, focalLength: 50, iso: 1600, motion: false })).toEqual(['ƒ/2.8', '1/250 s', '50 mm', 'ISO 1600'])
})

test('the names in an archive are distinct and have no folders', () => {
  const taken = new Set<string>()
  expect(['a.jpg', 'A.JPG', 'a.jpg', '../b'].map((name) => uniqueName(name, taken))).toEqual(['a.jpg', 'A (2).JPG', 'a (3).jpg', '__b'])
})

test('a million photos fit into the tallest element that browsers allow', () => {
  const days = Array.from({ length: 5000 }, (_, i) => ({ day: isoOf(20_000 - i), count: 200 }))
  expect(layoutOf(dayRuns({ days, undated: 0, total: 1e6 }, true), shapes(1e6, 1.5), 350, 110).height).toBeLessThan(17_000_000)
})

test('markers that would overlap are merged, also across the antimeridian', () => {
  const cluster = (lon: number, count: number): PhotoCluster => ({ count, bbox: [lon, 0, lon, 0], photo: { id: String(lon), at: [lon, 0] } })
  const markers = markersOf([cluster(-179, 1), cluster(179, 5), cluster(10, 2)], 2, 64)
  expect(markers.map((m) => [m.photo.id, m.count, m.bbox])).toEqual([['179', 6, [179, 0, 181, 0]], ['10', 2, [10, 0, 10, 0]]])
  expect(visibleBounds({ lon: 0, lat: 0, zoom: 0 }, 1000, 100).filter((_, i) => i % 2 === 0)).toEqual([-180, 180])
})

test('the length of a video is written like a clock', () => expect([0.2, 59.6, 3725].map(playTime)).toEqual(['0:01', '1:00', '1:02:05']))
