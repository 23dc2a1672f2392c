import { expect, test } from 'vitest'
import { dayOf, isoOf } from '../words/format'
import { Life, UNKNOWN } from './life'
import { BOLOGNA, diaryOf, lifeOf, moveOf, ROME, stayOf, UTRECHT } from './lives'
import { partsOf } from './story'
import { metresByMode, stopsOf } from './trail'
import { yearSentence } from './year'

const told = (...nights: [number, number][]) => {
  const life = lifeOf('2020-05-01', nights)
  return life.trips.map((t) => stopsOf(life, t, []).map((s) => [s.isReturn ? 'return' : s.town, s.nights, s.days.map((d) => isoOf(d.day).slice(8)).join(' ')]))
}

test('a trip is told by town, and ends with the day of the return', () =>
  expect(told([UTRECHT, 3], [BOLOGNA, 2], [ROME, 3], [UTRECHT, 3])).toEqual([[[BOLOGNA, 2, '04 05'], [ROME, 3, '06 07 08'], ['return', 0, '09']]]))

test('who is still away has not returned', () => expect(told([UTRECHT, 3], [BOLOGNA, 2], [ROME, 3])).toEqual([[[BOLOGNA, 2, '04 05'], [ROME, 2, '06 07 08']]]))

test('who was not seen on the way home has not returned', () => {
  const life = lifeOf('2020-05-01', [[UTRECHT, 3], [ROME, 2], [UNKNOWN, 9], [BOLOGNA, 1], [UNKNOWN, 9], [UTRECHT, 1]])
  const trip = (from: string, to: string, town: number) => ({ from: dayOf(from), to: dayOf(to), nights: 1, stops: [{ town, nights: 1 }], start: UTRECHT, end: UTRECHT })
  const told = [trip('2020-05-04', '2020-05-05', ROME), trip('2020-05-15', '2020-05-15', BOLOGNA)].map((t) => stopsOf(life, t, []).map((s) => [s.town, s.isReturn, s.nights]))
  expect(told).toEqual([[[ROME, false, 1]], [[BOLOGNA, false, 1]]])
})

test('a night of which nothing is known belongs to the town before', () => {
  const life = lifeOf('2020-05-01', [[UTRECHT, 3], [ROME, 1], [UNKNOWN, 1], [ROME, 1], [UTRECHT, 3]])
  const trip = { from: dayOf('2020-05-04'), to: dayOf('2020-05-07'), nights: 3, stops: [{ town: ROME, nights: 3 }], start: UTRECHT, end: UTRECHT }
  expect(stopsOf(life, trip, []).map((s) => [s.town, s.nights])).toEqual([[ROME, 3], [UTRECHT, 0]])
})

test('the night of a flight home belongs to the way back, not to a third town', () => {
  const life = lifeOf('2020-05-01', [[UTRECHT, 3], [ROME, 3], [UTRECHT, 4]])
  const trip = { from: dayOf('2020-05-04'), to: dayOf('2020-05-08'), nights: 3, stops: [{ town: ROME, nights: 3 }], start: UTRECHT, end: UTRECHT }
  expect(stopsOf(life, trip, []).map((s) => [s.isReturn, s.nights, s.days.length])).toEqual([[false, 3, 3], [true, 0, 2]])
})

const travel = diaryOf('2020-05-04', '2020-05-04T00:00:00Z', '2020-05-05T00:00:00Z', [stayOf('2020-05-03T20:00:00Z', '2020-05-04T08:00:00Z', 'Home', 'Utrecht'), stayOf('2020-05-04T13:00:00Z', '2020-05-05T09:00:00Z', 'Hotel', 'Rome')], [
  moveOf('2020-05-04T08:00:00Z', '2020-05-04T09:00:00Z', 'train', 45_000), moveOf('2020-05-04T10:00:00Z', '2020-05-04T12:00:00Z', 'plane', 1.3e6), moveOf('2020-05-04T12:00:00Z', '2020-05-04T13:00:00Z', 'train', 30_000),
])

test('each town says how one came there: by the longest way of the first day', () => {
  const life = lifeOf('2020-05-01', [[UTRECHT, 3], [ROME, 3], [UTRECHT, 3]])
  const arrivals = life.trips.flatMap((t) => stopsOf(life, t, [travel])).map((s) => s.arrival)
  expect(arrivals).toEqual([{ from: 'Utrecht', mode: 'plane', milliseconds: 7_200_000 }, undefined])
})

test('ways are added up by means, the longest first', () => expect(metresByMode(partsOf(travel))).toEqual([['plane', 1.3e6], ['train', 75_000]]))

test('a journey includes its connecting flight, and its night belongs to no town', () => {
  const life = new Life({ ...lifeOf('2020-05-01', [[UTRECHT, 3], [ROME, 4], [UTRECHT, 3]]).overview, transit: [[3, 1]] })
  const first = moveOf('2020-05-04T18:00:00Z', '2020-05-05T06:00:00Z', 'plane', 9e6)
  const days = [
    diaryOf('2020-05-04', '2020-05-04T00:00:00Z', '2020-05-05T00:00:00Z', [], [first]),
    diaryOf('2020-05-05', '2020-05-05T00:00:00Z', '2020-05-06T00:00:00Z', [], [first, moveOf('2020-05-05T09:00:00Z', '2020-05-05T19:00:00Z', 'plane', 8e6)]),
    diaryOf('2020-05-06', '2020-05-06T00:00:00Z', '2020-05-07T00:00:00Z', [], [moveOf('2020-05-06T09:00:00Z', '2020-05-06T10:00:00Z', 'plane', 1e5)]),
  ]
  expect(life.trips.flatMap((t) => stopsOf(life, t, days))[0]).toMatchObject({ nights: 3, transit: 1, arrival: { milliseconds: 25 * 3_600_000 } })
  expect(life.trips[0]?.nights).toBe(4)
  expect(yearSentence(life, 2020)).toMatch(/(3|three) nights in \*Rome/i)
})
