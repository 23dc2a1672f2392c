import { expect, test } from 'vitest'
import type { CoveredSource } from '../api/coverage'
import { isoOf } from '../words/format'
import { findAxis, findConnectRoute, findRefreshRoute, listStretches } from './coverage'

const source = (id: string, coverage: Partial<CoveredSource['coverage']> = {}, supply: CoveredSource['supply'] = 'import'): CoveredSource => ({
  id, name: id, supply, state: 'current', refreshed: null, interval: 90, due: null, coverage: { first: null, last: null, days: 0, months: {}, gaps: [], ...coverage },
})

test('stray records do not stretch the axis', () => {
  const calendar = source('appointments', { months: { '1961-04': 1, '2022-11': 3, '2022-12': 2 } })
  expect(findAxis([calendar], '2024-03-01').years).toEqual([2022, 2023, 2024])
  expect(findAxis([source('tracks', { months: { '2023-05': 1 } })], '2024-03-01').years).toEqual([2023, 2024])
  expect(findAxis([], '2024-03-01').years).toEqual([2024])
})

test('stretches end where gaps begin', () => {
  const phone = source('live.phone', { first: '2024-01-01', last: '2024-02-01', gaps: [{ first: '2024-01-10', last: '2024-01-20' }] })
  expect(listStretches(phone).map((days) => days.map(isoOf))).toEqual([['2024-01-01', '2024-01-09'], ['2024-01-21', '2024-02-01']])
  expect(listStretches(source('contacts'))).toEqual([])
})

test('a source leads to where it is refreshed or connected', () => {
  expect(findRefreshRoute(source('google.keep'))).toEqual({ page: 'add', options: { guide: 'takeout' } })
  expect(findRefreshRoute(source('live.phone', {}, 'device'))).toEqual({ page: 'devices', id: 'phone' })
  expect(findConnectRoute(source('mail'))).toEqual({ page: 'settings', id: 'connections' })
  expect(findConnectRoute(source('mail', {}, 'connection'))).toBeUndefined()
})
