import { describe, expect, test } from 'vitest'
import type { Place } from '../api/types'
import { isoOf } from '../words/format'
import { byTown, byYear, type Order, usualHours, usualLength, usualWeekday, type Visit } from './places'

const place = (name: string, town: string, visits: number, minutes: number, last: string): Place =>
  ({ id: name, name, named: true, lon: 5, lat: 52, town, country: 'Netherlands', country_code: 'NL', hue: 0, visits, minutes, first: '2015-01-01T00:00:00Z', last })
const visit = (start: string, minutes: number): Visit => [Date.parse(start) / 1000, Date.parse(start) / 1000 + minutes * 60]

describe('places', () => {
  const all = [place('Café', 'Utrecht', 30, 900, '2020-05-01T00:00:00Z'), place('Dune', 'Texel', 1, 5000, '2016-05-01T00:00:00Z'), place('Aunt', 'Utrecht', 30, 4000, '2019-05-01T00:00:00Z'), place('Bank', 'Utrecht', 2, 950, '2021-05-01T00:00:00Z')]
  test.each<[Order, string[]]>([['visited', ['Aunt', 'Café', 'Bank']], ['time', ['Aunt', 'Bank', 'Café']], ['latest', ['Bank', 'Café', 'Aunt']], ['name', ['Aunt', 'Bank', 'Café']]])('are sorted by %s within their town', (order, names) =>
    expect(byTown(all, order).map((t) => [t.name, t.places.map((p) => p.name)])).toEqual([['Utrecht', names], ['Texel', ['Dune']]]))
  test('towns of the same name in two countries are two', () => expect(byTown([place('a', 'Valencia', 1, 1, ''), { ...place('b', 'Valencia', 1, 1, ''), country_code: 'ES' }], 'time')).toHaveLength(2))
})

describe('what is usual', () => {
  const saturdays = ['2024-05-04', '2024-05-11', '2024-05-18'].map((d) => visit(`${d}T10:00:00Z`, 60))
  test('a weekday is told from four visits on, if half of them began on it', () => {
    const [monday, tuesday, friday] = ['2024-05-06', '2024-05-07', '2024-05-10'].map((d) => visit(`${d}T10:00:00Z`, 600)) as [Visit, Visit, Visit]
    expect([saturdays, [...saturdays, monday], [...saturdays, monday, tuesday, friday], [...saturdays.slice(1), monday, tuesday, friday]].map((v) => usualWeekday(v, 'UTC'))).toEqual([undefined, 6, 6, undefined])
  })
  test('weekdays are those of the place', () => expect(usualWeekday(Array.from({ length: 4 }, () => visit('2024-05-04T20:00:00Z', 60)), 'Asia/Tokyo')).toBe(0))
  test('one long visit does not change the usual length', () => expect([usualLength([...saturdays, visit('2024-05-19T10:00:00Z', 9999)]), usualLength([])]).toEqual([3_600_000, 0]))
  test('each hour that a visit touches counts, also over midnight', () => {
    const hours = (v: Visit) => usualHours([v], 'UTC').flatMap((row, day) => row.flatMap((n, hour) => (n ? [`${day} ${hour}`] : [])))
    expect(hours(visit('2024-05-04T10:50:00Z', 20))).toEqual(['6 10', '6 11'])
    expect(hours(visit('2024-05-04T10:00:00Z', 60))).toEqual(['6 10'])
    expect(hours(visit('2024-05-04T23:30:00Z', 60))).toEqual(['0 0', '6 23'])
  })
  test('a stay of a month is no more than each hour of a week', () => expect(usualHours([visit('2024-05-04T10:10:00Z', 43_200)], 'UTC').flat()).toEqual(new Array(168).fill(1)))
})

test('visits by year: years without one have their row, and a stay over New Year is in both', () => {
  const years = byYear([visit('2018-12-31T20:00:00Z', 600), visit('2019-01-01T20:00:00Z', 60), visit('2021-03-01T10:00:00Z', 60)], 'Europe/Amsterdam', 2022)
  expect(years.map((y) => [y.year, y.visits, ...y.days.map(isoOf)])).toEqual([[2018, 1, '2018-12-31'], [2019, 1, '2019-01-01'], [2020, 0], [2021, 1, '2021-03-01'], [2022, 0]])
  expect(byYear([], 'UTC', 2022)).toEqual([])
})
