import { describe, expect, test } from 'vitest'
import type { DiaryDay } from '../api/types'
import { dayOf } from '../words/format'
import { UNKNOWN } from './life'
import { BOLOGNA, COPENHAGEN, diaryOf, GHENT, lifeOf, moveOf, NAPLES, ROME, SEA, stayOf, UTRECHT } from './lives'
import { type Part, partsOf } from './story'
import { country, dayTitle, modeName, todayTitle, tripTitle, workoutTitle } from './titles'

const plain = (text: string) => text.replaceAll('\u00a0', ' ')

describe('a trip is called', () => {
  test.each<[string, [number, number][]]>([
    ['Ghent', [[GHENT, 2]]],
    ['Rome, Bologna', [[BOLOGNA, 2], [ROME, 3]]],
    ['Bologna, Rome', [[BOLOGNA, 2], [ROME, 3], [BOLOGNA, 2]]],
    ['Copenhagen, At sea', [[SEA, 1], [COPENHAGEN, 3]]],
    ['Italy, Belgium', [[ROME, 5], [NAPLES, 2], [BOLOGNA, 2], [GHENT, 1]]],
  ])('%s', (title, nights) => {
    const life = lifeOf('2020-01-01', [[UTRECHT, 3], ...nights, [UTRECHT, 3]])
    expect(life.trips.map((t) => tripTitle(life, t))).toEqual([title])
  })
  test('something, even if nobody knows the town', () => {
    const life = lifeOf('2020-01-01', [[UTRECHT, 9]])
    expect(tripTitle(life, { from: life.first, to: life.last, nights: 1, stops: [{ town: UNKNOWN, nights: 1 }], start: UTRECHT, end: UTRECHT })).toBe('At sea')
  })
})

test('a mode is named by its detail, if the page knows that', () =>
  expect(['subway', 'hovercraft'].map((mode_detail) => modeName({ mode: 'train', mode_detail }))).toEqual(['Subway', 'Train']))

test('countries have names; without one it was at sea', () => expect(['DK', 'US', ''].map(country)).toEqual(['Denmark', 'United States', 'At sea']))

describe('a day is called', () => {
  const life = lifeOf('2020-01-01', [[UTRECHT, 3], [ROME, 2], [UTRECHT, 3]])
  const at = (time: string) => `2020-01-01T${time}:00Z`
  const stay = (from: string, to: string, name: string, town: string) => stayOf(at(from), at(to), name, town)
  const home = (from: string, to: string) => stay(from, to, 'Home', 'Utrecht')
  const hotel = (from: string, to: string) => stay(from, to, 'Hotel', 'Rome')
  const end = (town: string, lon = 12.5) => ({ name: town, town, lon, lat: 41.9 })
  const way = (from: string, to: string, metres: number) => moveOf(at(from), at(to), 'ferry', metres)
  test.each<[string, string, DiaryDay['stays'], DiaryDay['moves']]>([
    ['No data', '2020-01-01', [], []],
    ['At home', '2020-01-01', [home('00:00', '23:00')], []],
    ['Office and Gym, 12 km', '2020-01-01', [home('00:00', '08:00'), stay('09:00', '15:00', 'Office', 'Utrecht'), stay('16:00', '17:00', 'Gym', 'Utrecht'), home('18:00', '23:00')], [way('08:00', '09:00', 12_000)]],
    ['From Utrecht to Rome, 1,600 km', '2020-01-04', [home('00:00', '08:00'), hotel('20:00', '23:00')], [way('08:00', '20:00', 1.6e6)]],
    ['Back home from Rome, 1,600 km', '2020-01-06', [hotel('00:00', '08:00'), home('20:00', '23:00')], [way('08:00', '20:00', 1.6e6)]],
    ['In Rome', '2020-01-05', [hotel('00:00', '23:00')], []],
    ['In Rome, 900 km', '2020-01-04', [], [way('00:00', '23:59', 900_000)]],
    ['Ferry, 900 km', '2030-01-04', [], [way('00:00', '23:59', 900_000)]],
    ['Gym, 9 km run', '2020-01-01', [home('00:00', '08:00'), stay('09:00', '15:00', 'Gym', 'Utrecht'), home('18:00', '23:00')], [way('08:00', '09:00', 1_000), moveOf(at('15:00'), at('18:00'), 'run', 9_000)]],
    ['In Utrecht', '2020-01-01', [stay('10:00', '10:15', 'Bakery', 'Utrecht')], []],
    ['Square and Park', '2030-01-04', [stay('10:00', '12:00', 'Square', 'Rome'), stay('12:00', '13:00', 'Park', 'Rome')], []],
    ['Walk in Rome, 5 km', '2030-01-04', [], [{ ...moveOf(at('10:00'), at('11:00'), 'walk', 5000), from: end('Rome'), to: end('Rome') }]],
    ['Run from Ostia to Rome, 25 km', '2030-01-04', [], [{ ...moveOf(at('10:00'), at('12:00'), 'run', 25_000), from: end('Ostia'), to: end('Rome') }]],
    ['Arriving in Rome, 1,060 km', '2020-01-04', [stay('01:00', '02:00', 'Airport', 'Fiumicino'), hotel('03:00', '23:00')], [{ ...moveOf('2019-12-31T17:00:00Z', at('01:00'), 'plane', 8e6), from: end('Tokyo', 139.7) }, way('02:00', '03:00', 60_000)]],
    ['On the way to Rome, 400 km', '2020-01-04', [home('00:00', '20:00')], [moveOf(at('20:00'), '2020-01-02T12:00:00Z', 'train', 1.6e6)]],
    ['Beach and Inn, 400 km', '2020-01-01', [home('00:00', '08:00'), stay('10:00', '18:00', 'Beach', 'Texel'), stay('20:00', '23:00', 'Inn', 'Zeist')], [way('08:00', '10:00', 200_000), way('18:00', '20:00', 200_000)]],
    ['At sea', '2030-01-04', [stay('00:00', '23:00', 'Ship', '')], []],
  ])('%s', (title, date, stays, moves) => {
    const parts = partsOf(diaryOf(date, at('00:00'), '2020-01-02T00:00:00Z', stays, moves))
    expect(plain(dayTitle(life, dayOf(date), parts))).toBe(title)
  })
  test('by where one is, as long as it lasts', () => {
    const told = (stays: DiaryDay['stays'], moves: DiaryDay['moves'], ...open: Part[]) =>
      plain(todayTitle(life, life.first, [...partsOf(diaryOf('2020-01-01', at('00:00'), '2020-01-02T00:00:00Z', stays, moves)), ...open]))
    const night = home('00:00', '08:00')
    expect(told([night], [])).toBe('At home')
    expect(told([night], [], { kind: 'gap', from: 0, to: 1, zone: 'UTC', metres: 11_000 })).toBe('On the move, 11 km so far')
    expect(told([night, stay('09:00', '10:00', 'Office', 'Utrecht')], [way('08:00', '09:00', 12_000)])).toBe('Office, 12 km so far')
  })
})

test('a day without a known place is called by its longest workout', () => {
  const workout = (title: string, distanceMeters: number) => ({ id: title, kind: 'workout' as const, start: 1, title, distanceMeters, sources: ['fit'] })
  expect(plain(workoutTitle([workout('Running', 5200), workout('Ride', 51_000)]) ?? '')).toBe('Ride, 51 km')
  expect(workoutTitle([{ id: 'm', kind: 'message', start: 1, sources: ['mail'] }])).toBeUndefined()
})
