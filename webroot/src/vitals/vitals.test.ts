import { expect, test } from 'vitest'
import type { Entry } from '../api/types'
import type { Point, Series } from '../api/vitals'
import { mergeDays, neighbours } from '../life/known-days'
import { dayOf } from '../words/format'
import { contentTitle } from '../logic/titles'
import { formatRoute } from '../logic/url'
import { figuresOf, paceText, stopwatch } from './pace'
import { inSlots, overall, routeInto, shownOf } from './period'
import { trendOf } from './trend'
import { detailText, ofDay, valueText } from './units'

const point = (date: string, value: number, more: Partial<Point> = {}): Point => ({ date, days: 1, value, min: value, max: value, ...more })
const series = (kind: string, unit: string, ...points: Point[]): Series => ({ kind, unit, points })
const plain = (text: string) => text.replaceAll('\u00a0', ' ')
const [FIRST, LAST] = ['2021-06-15', '2024-02-10']

test('the page opens on the last month with data, and keeps other periods within the data', () => {
  expect(shownOf({}, FIRST, LAST)).toMatchObject({ by: 'day', from: '2024-02-01', to: '2024-03-01', slots: { length: 29 } })
  expect(shownOf({ by: 'month', at: '1999-01' }, FIRST, LAST)).toMatchObject({ from: '2021-01-01', to: '2022-01-01', slots: { length: 12 } })
  expect(shownOf({ by: 'year' }, FIRST, LAST).slots).toEqual(['2021-01-01', '2022-01-01', '2023-01-01', '2024-01-01'])
  expect(shownOf({ by: 'fortnight', at: '2023-13' }, FIRST, LAST)).toEqual(shownOf({}, FIRST, LAST))
})

test('a week starts on the first day of the week, also across the end of a year', () => {
  expect(shownOf({ by: 'week', at: '2023-01-01' }, FIRST, LAST)).toMatchObject({ by: 'day', before: '2022-12-19', from: '2022-12-26', to: '2023-01-02', slots: { length: 7 } })
  expect(shownOf({ by: 'week', at: '2023-05' }, FIRST, LAST).from).toBe('2023-05-29')
  expect(shownOf({ by: 'week' }, FIRST, LAST).from).toBe('2024-02-05')
})

test('a trend compares daily averages with the period before, or the last year with the one before it', () => {
  const steps = series('steps', '1', point('2024-01-03', 4000), point('2024-02-01', 5000), point('2024-02-02', 6000))
  expect(trendOf(steps, shownOf({}, FIRST, LAST))).toEqual({ value: '5,500', change: { direction: 'up', text: 'Up 1,500 from the month before' } })
  expect(trendOf(steps, shownOf({ by: 'week' }, FIRST, LAST))).toBeUndefined()
  const years = (...kilograms: [number, number][]) => trendOf(series('weight', 'kg', ...kilograms.map(([year, kg]) => point(`${year}-01-01`, kg))), shownOf({ by: 'year' }, FIRST, LAST))
  expect(years([2021, 90], [2022, 71], [2023, 70.5])).toMatchObject({ year: '2023', change: { text: 'Down 0.5\u00a0kg from the year before' } })
  expect(years([2022, 70.02], [2023, 70])?.change?.direction).toBe('same')
  expect(years([2021, 90], [2023, 70])?.change).toBeUndefined()
})

test('each sport has its usual measure of speed', () => {
  expect(['run', 'ride', 'swim'].map((sport) => plain(paceText(sport, 10 / 3)))).toEqual(['5:00 /km', '12 km/h', '0:30 /100 m'])
  expect([59.6, 3599.7, 3750].map(stopwatch)).toEqual(['1:00', '1:00:00', '1:02:30'])
})

test('a workout without reported figures takes them from its splits, without the pauses', () => {
  const splits = [{ start: 0, end: 400_000, meters: 1000, seconds: 300 }, { start: 400_000, end: 550_000, meters: 500, seconds: 150 }]
  const figures = figuresOf({ id: 'a', kind: 'workout', start: 0, end: 550_000, sources: [], sport: 'run', route: [], speed: [], heartRate: [], altitude: [], splits })
  expect(figures.map(([name, value]) => `${name} ${plain(value)}`)).toEqual(['Distance 1.5 km', 'Time 7:30', 'Pace 5:00 /km'])
})

test('a click leads from a year to its months, to its days, to the day', () => {
  expect((['year', 'month', 'day'] as const).map((by) => formatRoute(routeInto(by, '2023-01-01')))).toEqual(['#/vitals?by=month&at=2023-01', '#/vitals?by=day&at=2023-01', '#/day/2023-01-01'])
})

test('gaps stay gaps and do not lower the average', () => {
  const points = [point('2023-01-01', 100, { days: 30 }), point('2023-03-01', 500, { days: 10 })]
  expect(inSlots(['2023-01-01', '2023-02-01', '2023-03-01'], points).map((p) => p?.value)).toEqual([100, undefined, 500])
  expect(overall(points)).toEqual({ days: 40, value: 200 })
})

test('values have their unit, range or total', () => {
  expect(plain(valueText(series('sleep', 's'), 27_000))).toBe('7 h 30 min')
  expect(plain(valueText(series('distance', 'm'), 5240))).toBe('5.2 km')
  expect(plain(detailText(series('heart_rate', '1/min'), point(LAST, 70, { min: 52, max: 141 })))).toBe('52–141 bpm')
  expect(detailText(series('steps', '1'), point(LAST, 5000, { days: 2, total: 10_000 }))).toBe('10,000 in 2 days')
  expect(detailText(series('sleep', 's'), point(LAST, 9, { total: 9, inBedDays: 1 }))).toBe('time in bed')
  expect(ofDay(['distance', 'battery', 'weight', 'steps'].map((kind) => series(kind, ''))).map((s) => s.kind)).toEqual(['steps', 'weight', 'distance'])
})

test('a day without a timeline is titled by its content', () => {
  const of = (...kinds: Entry['kind'][]) => kinds.map((kind): Entry => ({ id: kind, kind, start: 0, sources: [] }))
  expect(contentTitle(of('media', 'message', 'message', 'note'), [])).toBe('2 emails and 1 photo')
  expect(contentTitle(of('sleep'), [series('steps', '1', point(LAST, 7953))])).toBe('7,953 steps')
  expect(contentTitle([], [series('weight', 'kg', point(LAST, 70))])).toBe('Health data')
  expect(contentTitle([], [])).toBeUndefined()
})

test('days with measurements count as days, and paging skips the others', () => {
  const days = mergeDays([{ day: '2023-01-05', count: 3 }], ['2023-01-09', '2023-01-05', '2023-01-01'])
  expect(days.map((d) => d.entries)).toEqual([0, 3, 0])
  expect(neighbours(days, dayOf('2023-01-05'))).toEqual([dayOf('2023-01-01'), dayOf('2023-01-09')])
  expect(neighbours(days, dayOf('2023-01-09'))).toEqual([dayOf('2023-01-05'), undefined])
})
