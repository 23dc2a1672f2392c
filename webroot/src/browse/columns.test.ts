import { expect, it } from 'vitest'
import type { Range } from '../logic/url'
import { buildColumns, widen } from './columns'

const YEAR = { from: '2020-01-01', to: '2021-01-01' }
const FEBRUARY = { from: '2020-02-01', to: '2020-03-01' }
const listCounts = (days: Record<string, number>, range?: Range) => buildColumns(days, range).columns.map(({ count }) => count)

it('has a column for each year, month or day', () => {
  expect(listCounts({ '2018-12-31': 1, '2020-01-01': 2, '2020-12-31': 3 })).toEqual([1, 0, 5])
  expect(listCounts({ '2020-02-29': 2, '2020-03-01': 3 }, YEAR)).toEqual([0, 2, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0])
  expect(listCounts({ '2020-02-29': 2 }, FEBRUARY).indexOf(2)).toBe(28)
  expect(listCounts({}, YEAR)).toEqual([])
})

it('is not stretched by a wrong date', () => {
  expect(listCounts({ '1601-01-01': 1, '2020-01-01': 2, '9999-12-31': 4 })).toEqual([1, 2])
})

it('widens a period step by step', () => {
  expect([{ from: '2020-02-29', to: '2020-03-01' }, FEBRUARY, YEAR].map(widen)).toEqual([FEBRUARY, YEAR, undefined])
})
