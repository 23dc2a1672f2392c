import { expect, test } from 'vitest'
import { dayOf, isoOf } from '../words/format'
import { dayAtShare, marksByYear } from './search-when'

test('a day counts once and keeps the colour of its night; years between results stay', () => {
  const years = marksByYear([{ day: dayOf('2019-04-04'), hue: 3 }], ['2017-05-01', '2019-01-01', '2019-04-04'])
  expect(years.map(({ year, days }) => [year, days.map((d) => d.hue)])).toEqual([[2017, [undefined]], [2018, []], [2019, [undefined, 3]]])
})

test('the years with location data are listed too', () => {
  expect(marksByYear([], ['2019-01-01'], { from: dayOf('2018-06-01'), to: dayOf('2020-06-01') }).map(({ year }) => year)).toEqual([2018, 2019, 2020])
})

test('a distant result does not add decades of empty rows', () => {
  expect(marksByYear([], ['1950-05-01', '2019-01-01']).map(({ year }) => year)).toEqual([1950, 2019])
  expect(marksByYear([], [])).toEqual([])
})

test('a point of a row is the same date in every year', () => {
  expect([dayAtShare(2019, -1), dayAtShare(2019, 0.5), dayAtShare(2020, 0.5), dayAtShare(2019, 2)].map(isoOf)).toEqual(['2019-01-01', '2019-07-02', '2020-07-02', '2019-12-31'])
})
