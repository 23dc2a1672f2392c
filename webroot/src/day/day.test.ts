import { expect, test } from 'vitest'
import type { Part } from '../logic/story'
import { movesDuring } from './scene'
import { typedInstant } from './typed-time'

const typed = (time: string, near: string) => new Date(typedInstant(time, Date.parse(near), 'Europe/Amsterdam')).toISOString()

test('a typed time is local, and on the nearest day', () => {
  expect(typed('14:05', '2019-10-12T11:30:20Z')).toBe('2019-10-12T12:05:00.000Z')
  expect(typed('00:20', '2019-10-12T21:30:00Z')).toBe('2019-10-12T22:20:00.000Z')
  expect(typed('23:50', '2019-10-12T22:20:00Z')).toBe('2019-10-12T21:50:00.000Z')
  expect(typedInstant('', 0, 'UTC')).toBeNaN()
})

test('a typed time is right across a change of the clocks', () => expect(typed('08:00', '2019-10-26T22:00:00Z')).toBe('2019-10-27T07:00:00.000Z'))

test('a workout selects its own moves, not those that it touches', () => {
  const parts = [[0, 11], [11, 30], [30, 90]].map(([from, to]) => ({ kind: 'move', from, to }) as Part)
  expect(movesDuring(parts, { id: 'a', kind: 'workout', start: 10, end: 31, sources: [] })).toEqual([parts[1]])
})
