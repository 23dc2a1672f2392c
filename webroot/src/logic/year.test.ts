import { describe, expect, test } from 'vitest'
import type { Year } from '../api/types'
import { BOLOGNA, GHENT, lifeOf, NAPLES, ROME, UTRECHT } from './lives'
import { bestDays, distances, periodOf, totalMetres, weekendsAway, yearSentence } from './year'

const life = lifeOf('2018-12-01', [
  [UTRECHT, 40], [GHENT, 2], [UTRECHT, 50], [GHENT, 3], [UTRECHT, 60], [ROME, 2], [NAPLES, 3], [ROME, 2], [UTRECHT, 220], [BOLOGNA, 12], [UTRECHT, 100],
])

describe('a year in a sentence', () => {
  test('has its home, the town of many trips, the longest trip and Christmas', () =>
    expect(yearSentence(life, 2019)).toBe('You lived in *Utrecht* and visited *Ghent* twice. You spent 12 nights in *Bologna*. You were in *Bologna* for Christmas.'))
  test('adds up nights in the same town, and names the country of several', () => {
    const summer = lifeOf('2020-01-01', [[UTRECHT, 60], [ROME, 2], [NAPLES, 3], [ROME, 2], [UTRECHT, 200]])
    expect(yearSentence(summer, 2020)).toBe('You lived in *Utrecht*. You spent 7 nights in Italy, four of them in *Rome*.')
  })
  test('is short when one stayed at home', () => expect(yearSentence(life, 2018)).toBe('You lived in *Utrecht*.'))
})

test('a year has only the days that belong to the life', () => expect([2018, 2019].map((y) => periodOf(life, y)).map((p) => p.to - p.from + 1)).toEqual([31, 365]))

test('a weekend away is a night from Saturday to Sunday', () => {
  const weeks = lifeOf('2024-05-01', [[UTRECHT, 2], [GHENT, 2], [UTRECHT, 6], [GHENT, 1], [UTRECHT, 1], [ROME, 5], [UTRECHT, 9]])
  expect(weekendsAway(weeks, weeks.all)).toEqual({ town: GHENT, weekends: 2 })
  expect(weekendsAway(weeks, { from: weeks.first, to: weeks.first + 1 })).toBeUndefined()
})

describe('numbers of a year', () => {
  const year = (year: number, walk: number, train: number, farthest: number): Year => ({
    year, days: 365, distance_m: { walk, train }, minutes: {}, nights_away: 0, trips: 0, countries: [], towns: 1, places: 1,
    best: [{ kind: 'walked', date: `${year}-05-01`, town: 'Ghent', value: walk * 10 }, { kind: 'farthest', date: `${year}-06-01`, town: 'Rome', value: farthest }],
  })
  const [before, now] = [year(2018, 900, 100, 500_000), year(2019, 800, 3000, 900_000)]
  test('ways are compared with the year before', () => {
    expect(distances(now, before)).toEqual([{ mode: 'train', metres: 3000, before: 100 }, { mode: 'walk', metres: 800, before: 900 }])
    expect([totalMetres(now), totalMetres(undefined)]).toEqual([3800, 0])
  })
  test('a short walk and a single new place are no highlights', () => {
    const quiet = year(2020, 100, 0, 60_000)
    quiet.best.push({ kind: 'new_places', date: '2020-07-01', town: 'Ghent', value: 1 })
    expect(bestDays([quiet], quiet).map((b) => b.kind)).toEqual(['farthest'])
  })
  test('records come first', () => expect(bestDays([before, now], now).map((b) => [b.kind, b.isRecord])).toEqual([['farthest', true], ['walked', false]]))
})
