import { describe, expect, test } from 'vitest'
import type { DiaryDay } from '../api/types'
import { distance, type LonLat } from './geo'
import { diaryOf, moveOf, stayOf } from './lives'
import { breaksOf, greatCircle, metresOf, type Part, partsOf, pieces, positionAt, smooth, topicOf } from './story'

const LATER = Date.parse('2030-01-01')
const HOUR = 3_600_000
const at = (time: string) => `2024-05-04T${time}:00Z`
const day = (stays: DiaryDay['stays'], moves: DiaryDay['moves'] = []) => diaryOf('2024-05-04', at('00:00'), '2024-05-05T00:00:00Z', stays, moves)
const told = (parts: Part[]) => parts.map((p) => `${p.kind} ${new Date(p.from).toISOString().slice(11, 16)}-${new Date(p.to).toISOString().slice(11, 16)}`)

describe('the story of a day', () => {
  test('says where nothing is known, unless that was short', () => {
    const story = day([stayOf('2024-05-03T20:00:00Z', at('08:00'), 'Home', 'Utrecht'), stayOf(at('08:40'), at('12:00'), 'Office', 'Utrecht'), stayOf(at('15:00'), '2024-05-05T07:00:00Z', 'Home', 'Utrecht')], [moveOf(at('08:10'), at('08:40'), 'cycle', 5000)])
    expect(told(partsOf(story, LATER))).toEqual(['stay 00:00-08:00', 'move 08:10-08:40', 'stay 08:40-12:00', 'gap 12:00-15:00', 'stay 15:00-00:00'])
  })
  test('that is not over says what is still to come', () => {
    const story = day([stayOf(at('00:00'), at('09:00'), 'Home', 'Utrecht')])
    expect(told(partsOf(story, Date.parse(at('09:05'))))).toEqual(['stay 00:00-09:00', 'ahead 09:05-00:00'])
    expect(told(partsOf(story, Date.parse(at('13:00'))))).toEqual(['stay 00:00-09:00', 'gap 09:00-13:00', 'ahead 13:00-00:00'])
    expect(told(partsOf(day([]), Date.parse('2024-05-03')))).toEqual(['ahead 00:00-00:00'])
  })
  test.each([[23, 'Europe/Berlin', '2024-03-30T23:00:00Z'], [24, 'UTC', '2024-05-04T00:00:00Z'], [25, 'Europe/Berlin', '2024-10-26T22:00:00Z'], [31, 'America/New_York', '2024-05-03T22:00:00Z']])('of %i hours has them all', (hours, zone, start) => {
    const end = new Date(Date.parse(start) + hours * HOUR).toISOString()
    const noon = new Date(Date.parse(start) + 12 * HOUR).toISOString()
    const parts = partsOf(diaryOf('2024-05-04', start, end, [stayOf(noon, '2024-12-31T00:00:00Z', 'Home', 'Utrecht', zone)], [], 'UTC'), LATER)
    expect(parts.map((p) => [p.kind, p.zone, (p.to - p.from) / HOUR])).toEqual([['gap', 'UTC', 12], ['stay', zone, hours - 12]])
  })
  test('makes one way of pieces by the same means', () => {
    const [way, ...others] = partsOf(day([], [moveOf(at('10:00'), at('10:30'), 'train', 40_000, [[5, 52], [6, 52]], [0, 1800]), moveOf(at('10:30'), at('11:00'), 'train', 50_000, [[6, 52], [7, 52]], [0, 1800])]), LATER).filter((p) => p.kind === 'move')
    expect(others).toEqual([])
    expect(way).toMatchObject({ to: Date.parse(at('11:00')), move: { distance_m: 90_000, seconds: [0, 1800, 1800, 3600] } })
  })
  test('shares a way over midnight between both days', () => {
    const night = moveOf('2024-05-03T22:00:00Z', at('06:00'), 'train', 800_000)
    const before = diaryOf('2024-05-03', '2024-05-03T00:00:00Z', at('00:00'), [], [night])
    expect([before, day([], [night])].map((d) => metresOf(partsOf(d, LATER)))).toEqual([200_000, 600_000])
  })
})

describe('where one was at a moment', () => {
  const parts = partsOf(day([stayOf(at('00:00'), at('10:00'), 'Home', 'Utrecht')], [moveOf(at('10:00'), at('11:00'), 'car', 9000, [[5, 52], [6, 52], [6, 53]], [0, 1200, 3590])]), LATER)
  test.each([['09:59', [5, 52]], ['10:10', [5.5, 52]], ['10:20', [6, 52]], ['11:30', undefined]])('%s', (time, where) => expect(positionAt(parts, Date.parse(at(time)))).toEqual(where))
  test('a way whose last position is old ends there', () => expect(positionAt(parts, Date.parse(at('11:00')) - 1)).toEqual([6, 53]))
  test('a plane is on the line that is drawn', () => {
    const path: LonLat[] = [[139.8, 35.5], [-122.4, 37.6]]
    const flight = partsOf(day([], [moveOf(at('10:00'), at('20:00'), 'plane', 8.2e6, path, [0, 36_000])]), LATER)
    const [lon = 0, lat = 0] = positionAt(flight, Date.parse(at('15:00'))) ?? []
    expect([lon, lat]).toEqual(greatCircle(path)[32])
    expect(lat).toBeGreaterThan(45)
  })
})

describe('a way is drawn as well as it is known', () => {
  const way = (seconds: number[], path: LonLat[] = seconds.map((_, i) => [i / 100, 52])) => pieces(moveOf(at('10:00'), at('12:00'), 'car', 9000, path, seconds)).map((p) => [p.thin ? 'thin' : 'dense', p.path[0]?.[0], p.path.at(-1)?.[0]])
  test('dense up to a minute, thin up to a quarter of an hour, and beyond not at all', () =>
    expect(way([0, 60, 120, 1020, 1921, 1950])).toEqual([['dense', 0, 0.02], ['thin', 0.02, 0.03], ['dense', 0.04, 0.05]]))
  test('a silence has two open ends, unless the move is a crossing or is reported without points', () => {
    const move = moveOf(at('10:00'), at('12:00'), 'car', 9000, [[5, 52], [6, 52]], [0, 7200])
    expect([pieces(move), breaksOf(move)]).toEqual([[], move.path])
    for (const known of [{ ...move, mode: 'ferry' as const }, { ...move, points: 0 }, { ...move, points: 2 }]) expect([pieces(known), breaksOf(known)]).toEqual([[{ path: move.path, thin: true }], []])
  })
  test('one position is no way', () => expect(way([0])).toEqual([]))
  test('a ferry over the date line does not sail around the map', () => expect(way([0, 30, 60], [[179.9, -17], [-179.9, -17], [-179.7, -17]])[0]?.map((x) => (typeof x === 'number' ? Number(x.toFixed(3)) : x))).toEqual(['dense', 179.9, 180.3]))
  test('smooth lines keep their ends and stay between their points', () => {
    const line = smooth([[0, 0], [1, 1], [2, 0]])
    expect([line[0], line.at(-1)]).toEqual([[0, 0], [2, 0]])
    expect(Math.max(...line.map(([, y]) => y))).toBeLessThan(1)
  })
})

describe('a flight takes the shortest way around the globe', () => {
  const PLACES: LonLat[] = [[139.8, 35.5], [-122.4, 37.6], [4.8, 52.3], [151.2, -33.9], [-58.5, -34.8], [179.5, -17]]
  test.each(PLACES.flatMap((a, i) => PLACES.slice(i + 1).map((b) => [a, b] as const)))('%s to %s', (a, b) => {
    const line = greatCircle([a, b])
    const steps = line.slice(1).map((p, i) => [distance(line[i] ?? a, p), Math.abs(p[0] - (line[i] ?? a)[0])] as const)
    expect(steps.reduce((sum, [metres]) => sum + metres, 0)).toBeCloseTo(distance(a, b), -1)
    expect(Math.max(...steps.map(([, degrees]) => degrees))).toBeLessThan(180)
  })
  test('of no length is a point', () => expect(greatCircle([[5, 52], [5, 52]])).toEqual([[5, 52], [5, 52]]))
})

describe('what a day was about', () => {
  const home = (from: string, to: string) => stayOf(at(from), at(to), 'Home', 'Utrecht')
  const topic = (stays: DiaryDay['stays'], moves: DiaryDay['moves'] = [], night?: string) => topicOf(partsOf(day(stays, moves), LATER), night)
  test('the two places with most time, but neither the beds nor a short errand', () =>
    expect(topic([home('00:00', '08:00'), stayOf(at('08:10'), at('08:25'), 'Bakery', 'Utrecht'), stayOf(at('09:00'), at('10:00'), 'Gym', 'Utrecht'), stayOf(at('10:10'), at('10:40'), 'Café', 'Utrecht'), stayOf(at('11:00'), at('17:00'), 'Office', 'Utrecht'), home('18:00', '23:59')]))
      .toEqual({ places: ['Office', 'Gym'], from: 'Utrecht', to: 'Utrecht', isJourney: false, began: false, continues: false }))
  test('a journey, if it was far', () => {
    const to = (metres: number) => topic([home('00:00', '08:00')], [moveOf(at('08:00'), at('23:59'), 'train', metres)], 'Rome')
    expect([to(1.6e6), to(60_000)]).toMatchObject([{ from: 'Utrecht', to: 'Rome', isJourney: true }, { isJourney: false }])
  })
})
