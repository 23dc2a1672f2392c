import { expect, test } from 'vitest'
import { pointLines } from './exports'

test('a point is a line with its time first and the name of its device last', () =>
  expect(pointLines([[0, -13.4, null, 'ab']], 3, new Map([['ab', 'Pixel']]))).toBe('1970-01-01T00:00:00.000Z,-13.4,,ab,Pixel\r\n'))

test.each([
  ['=1+1', "'=1+1"],
  ['@SUM(1)', "'@SUM(1)"],
  [' -2', "' -2"],
  ['Anna, "old"\nphone', '"Anna, ""old""\nphone"'],
])('the device name %j stays text', (name, written) =>
  expect(pointLines([[0, 'ab']], 1, new Map([['ab', name]]))).toBe(`1970-01-01T00:00:00.000Z,ab,${written}\r\n`))
