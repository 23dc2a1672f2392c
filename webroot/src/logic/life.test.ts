import { describe, expect, test } from 'vitest'
import { dayOf, isoOf } from '../words/format'
import { addYears, legs, Life, memorable, sameDate, UNKNOWN } from './life'
import { BOLOGNA, GHENT, lifeOf, ROME, UTRECHT } from './lives'

/** At home, ten days in Italy, at home, a night of which nothing is known, at home. */
const life = lifeOf('2019-12-20', [[UTRECHT, 5], [BOLOGNA, 4], [ROME, 6], [UTRECHT, 60], [UNKNOWN, 1], [UTRECHT, 300]])
const [italy] = life.trips
const days = Array.from({ length: life.last - life.first + 1 }, (_, i) => life.first + i)

describe('each day belongs to the town in which one slept after it', () => {
  test.each([['2019-12-24', UTRECHT], ['2019-12-25', BOLOGNA], ['2019-12-29', ROME], ['2020-01-04', UTRECHT], ['2020-03-04', UNKNOWN], ['2019-12-19', UNKNOWN], ['2050-01-01', UNKNOWN]])('%s', (day, town) =>
    expect(life.night(dayOf(day))).toBe(town))
  test('a night is away if it was not at home; of an unknown one nobody says so', () => {
    expect(days.filter((day) => life.isAway(day))).toEqual(days.slice(5, 15))
  })
  test('no night is counted twice or forgotten', () => expect(life.nightsIn(life.all)).toEqual([{ town: UTRECHT, nights: 365 }, { town: ROME, nights: 6 }, { town: BOLOGNA, nights: 4 }]))
})

describe('a trip', () => {
  test('has the days from leaving to the last night, and no other day', () => {
    expect(days.filter((day) => life.trip(day) === italy)).toEqual(days.slice(5, 15))
  })
  test('belongs to each year in which one of its nights lies', () => {
    const number = (from: string, to: string) => life.tripsIn({ from: dayOf(from), to: dayOf(to) }).length
    expect([number('2019-01-01', '2019-12-31'), number('2020-01-01', '2020-12-31'), number('2020-01-04', '2020-12-31'), number('2019-12-01', '2019-12-24')]).toEqual([1, 1, 0, 0])
  })
  test('goes from home over all towns and back', () => expect(italy && legs(italy)).toEqual([[UTRECHT, BOLOGNA], [BOLOGNA, ROME], [ROME, UTRECHT]]))
  test('that ends in a new home goes there', () => {
    const moved = lifeOf('2020-01-01', [[UTRECHT, 10], [ROME, 2], [GHENT, 10]], [{ from: '2020-01-01', to: '2020-01-12', town: UTRECHT }, { from: '2020-01-13', to: '2020-01-22', town: GHENT }])
    expect(moved.trips.map(legs)).toEqual([[[UTRECHT, ROME], [ROME, GHENT]]])
    expect(moved.homesIn(moved.all)).toEqual([UTRECHT, GHENT])
  })
})

test('countries are those of the period only', () => {
  expect(life.countriesIn(life.all)).toEqual(['NL', 'IT'])
  expect(life.countriesIn({ from: dayOf('2020-01-04'), to: life.last })).toEqual(['NL'])
  expect(life.countriesIn({ from: dayOf('2020-01-03'), to: dayOf('2020-01-03') })).toEqual(['IT'])
})

describe('the same date in other years', () => {
  const long = lifeOf('2015-06-01', [[UTRECHT, 2000]])
  const same = (date: string) => sameDate(long, dayOf(date)).map(({ year, day }) => (day === undefined ? `no ${year}` : isoOf(day)))
  test('29 February comes every four years', () => expect(same('2016-02-29')).toEqual(['no 2015', '2016-02-29', 'no 2017', 'no 2018', 'no 2019', '2020-02-29']))
  test('days before and after a life are none', () => expect(same('2019-12-24')).toEqual(['2015-12-24', '2016-12-24', '2017-12-24', '2018-12-24', '2019-12-24', 'no 2020']))
  test.each([['2019-12-24', []], ['2016-02-29', [2015, 2017, 2018, 2019]]])('the date %s is missing from the calendars of %j', (date, years) =>
    expect(sameDate(long, dayOf(date)).filter(({ exists }) => !exists).map(({ year }) => year)).toEqual(years))
  test('some years later is the same date; only 29 February gives way', () => {
    for (let day = dayOf('2016-01-01'); day < dayOf('2017-01-01'); day++) {
      const later = isoOf(addYears(day, 1))
      expect(later).toBe(isoOf(day) === '2016-02-29' ? '2017-02-28' : `2017${isoOf(day).slice(4)}`)
      expect(isoOf(addYears(addYears(day, 4), -4))).toBe(isoOf(day))
    }
  })
})

test('a life opens on this date in the latest year away, or on its last day', () => {
  expect(isoOf(memorable(life, dayOf('2026-12-27')))).toBe('2019-12-27')
  expect(memorable(life, dayOf('2026-06-01'))).toBe(life.last)
})

test('a town where one was only seen is neither home nor slept in', () => {
  const seen = new Life({ ...lifeOf('2020-01-01', [[UTRECHT, 2], [ROME, 1]], []).overview, last_seen: [[2, 1]] })
  expect([seen.days, seen.home(seen.last), seen.slept(seen.first), seen.slept(seen.last)]).toEqual([3, UNKNOWN, true, false])
  expect(seen.sleptIn(seen.all)).toEqual([{ town: UTRECHT, nights: 2 }])
})
