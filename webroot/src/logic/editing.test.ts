import { expect, test } from 'vitest'
import type { Note } from '../api/edits'
import { coordinatesIn, type DayPoint, dayPoints, inBox, instantOf, isOn, listed, underClick, wallClock, withoutPoints } from './editing'

const point = (seconds: number, lon: number): DayPoint => ({ time: seconds * 1000, at: [lon, 0], state: 'used' })
/** One degree of longitude is 364 pixels. */
const view = { lon: 0, lat: 0, zoom: 8 }

test('points are marked as excluded or ignored, and those of other people are left out', () => {
  const table = { columns: ['time', 'lon', 'lat', 'source'], rows: [[1000, 1, 0, 'me'], [2400, 2, 0, 'me'], [3000, 3, 0, 'me'], [4000, 4, 0, 'friend']] }
  const jump = { start: '1970-01-01T00:00:03Z', end: '1970-01-01T00:00:03Z', lon: 3, lat: 0, points: 1, reason: 'jump', text: '' }
  const exclusion = { id: 'a', points: [listed(point(2, 2.000004)), listed(point(1, 1.1))] }
  expect(dayPoints([table], ['friend'], [jump], [exclusion]).map((p) => p.state)).toEqual(['used', 'excluded', 'ignored'])
})

test('restoring points keeps the rest of their exclusions', () => {
  const [a, b, c] = [point(1, 1), point(2, 2), point(3, 3)]
  const exclusions = [{ id: 'ab', points: [listed(a), listed(b)] }, { id: 'c', points: [listed(c)] }]
  expect(withoutPoints(exclusions, [a])).toEqual([{ id: 'ab', points: [listed(b)] }])
  expect(withoutPoints(exclusions, [c])).toEqual([{ id: 'c', points: [] }])
})

test('a box selects in any direction, and a click selects all points of one dot', () => {
  const points = [point(1, 0), point(2, 0), point(3, 0.03), point(4, 1)]
  expect(inBox(points, view, [400, 5], [5, -5])).toEqual(points.slice(2))
  expect(underClick(points, view, [3, 3])).toEqual(points.slice(0, 2))
  expect(underClick(points, view, [100, 0])).toEqual([])
})

test('typed times are in the zone of the day, also when the clocks change', () => {
  expect(instantOf('2024-03-31T01:30', 'Europe/Berlin')).toBe(Date.parse('2024-03-31T00:30Z'))
  expect(instantOf('2024-03-31T03:30:15', 'Europe/Berlin')).toBe(Date.parse('2024-03-31T01:30:15Z'))
  expect(wallClock(Date.parse('2024-03-31T20:00Z'), 'Asia/Tokyo')).toBe('2024-04-01T05:00:00')
  expect(instantOf('2024-03-31T', 'UTC')).toBeNaN()
})

test('coordinates have the latitude first', () => {
  expect(['55.5, -12.25', '95, 1', 'Home'].map(coordinatesIn)).toEqual([[-12.25, 55.5], undefined, undefined])
})

test('a note stays on a trip whose days shifted', () => {
  const note: Note = { id: '', made: '', text: 'x', subject: 'trip', first_day: '2020-05-01', last_day: '2020-05-04' }
  expect(isOn(note, { subject: 'trip', first_day: '2020-04-30', last_day: '2020-05-03' }, undefined)).toBe(true)
  expect(isOn(note, { subject: 'trip', first_day: '2020-05-05', last_day: '2020-05-07' }, undefined)).toBe(false)
})
