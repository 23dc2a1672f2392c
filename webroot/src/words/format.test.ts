import { afterEach, describe, expect, test } from 'vitest'
import {
  bytes, clock, count, date, dayOf, dayRange, duration, fileName, distanceText, fullDay, hereOn, isoOf, longDay, monthNames, percentText, plural, recentDay, recentTime, roughly, spanText, today,
  weekdayAndDay, weekdayLetters, words,
} from './format'
import { locale, localeOf, setLocale } from './locale'

const plain = (s: string) => s.replaceAll('\u00a0', ' ')

describe('numbers', () => {
  test('a count is never rounded', () => expect(count(1_222_927)).toBe('1,222,927'))
  test('one record, two records', () => expect([plural(1, 'record'), plural(2, 'record'), plural(3, 'country', 'countries')]).toEqual(['1 record', '2 records', '3 countries']))
})

describe('sizes and times', () => {
  test('bytes', () => expect([0, 999, 1500, 999_600, 512e6, 2.5e12].map((n) => plain(bytes(n)))).toEqual(['0 B', '999 B', '1.5 kB', '1 MB', '512 MB', '2.5 TB']))
  test('durations in their two largest units', () => {
    expect([0.42, 12.3, 185, 644, 7800, 273_600, 60].map((n) => plain(duration(n)))).toEqual(['0.4 s', '12 s', '3 min 5 s', '10 min', '2 h 10 min', '3 d 4 h', '1 min'])
  })
  test('distances', () => expect([532.4, 12_340, 1_234_567].map((n) => plain(distanceText(n)))).toEqual(['0.5 km', '12 km', '1,235 km']))
  test('a day is the same day in every browser', () => expect(date('2020-09-01')).toBe('1 Sep 2020'))
  test('clock times belong to a zone', () => expect([clock('2020-07-01T22:30:00Z', 'Europe/Berlin'), clock(0, 'UTC')]).toEqual(['00:30', '00:00']))
})

describe('names', () => {
  test('names from sources become readable words', () => expect(['IN_PASSENGER_VEHICLE', 'placeVisit', 'google.records', 'gpx', 'google_timeline_ios'].map(words)).toEqual(['In passenger vehicle', 'Place visit', 'Google records', 'GPX', 'Google timeline iOS']))
  test('the last part of a path in an archive', () => expect(fileName('a.zip!Takeout/Records.json')).toBe('Records.json'))
})

test('a recent day has a name', () => {
  const now = new Date(2025, 5, 1, 13, 0)
  expect([new Date(2025, 5, 1, 0, 5), new Date(2025, 4, 31, 23, 0), new Date(2025, 4, 30)].map((d) => recentDay(d.toISOString(), now.getTime()))).toEqual(['today', 'yesterday', '30 May 2025'])
})

test('an instant of today needs no day', () => {
  const now = new Date(2025, 5, 14, 13, 0)
  expect(recentTime(new Date(2025, 5, 14, 9, 5, 7).toISOString(), now.getTime())).toBe('09:05:07')
  expect(recentTime(new Date(2025, 8, 13, 9, 5, 7).toISOString(), now.getTime())).toBe('13 Sep, 09:05:07')
})

describe('days', () => {
  const use = (tag: string) => setLocale(localeOf([tag]))
  afterEach(() => setLocale({ ...localeOf(['en-GB']), miles: false }))
  const day = dayOf('2019-10-12')
  test('have a number and a date', () => {
    expect(['1969-12-31', '2000-02-29', '2026-01-01'].map((iso) => isoOf(dayOf(iso)))).toEqual(['1969-12-31', '2000-02-29', '2026-01-01'])
    expect(dayOf('2019-10-12T23:59:59Z')).toBe(day)
  })
  test('today is the date on the clock of the browser', () => expect([new Date(2024, 4, 4, 0, 1), new Date(2024, 4, 4, 23, 59)].map((d) => isoOf(today(d.getTime())))).toEqual(['2024-05-04', '2024-05-04']))
  test.each([
    ['en-GB', 'Saturday 12 October 2019', '12 October 2019', 'Sat 12', 'Sep', 'MTWTFSS', '12 – 14 October 2019'],
    ['en-US', 'Saturday, October 12, 2019', 'October 12, 2019', 'Sat 12', 'Sep', 'SMTWTFS', 'October 12 – 14, 2019'],
    ['de-DE', 'Samstag, 12. Oktober 2019', '12. Oktober 2019', 'Sa 12', 'Sep', 'MDMDFSS', '12.–14. Oktober 2019'],
  ])('are written as in %s', (tag, ...written) => {
    use(tag)
    const texts = [fullDay(day), longDay(day), weekdayAndDay(day), monthNames()[8], weekdayLetters().join(''), dayRange(day, day + 2)]
    expect(texts.map((t) => t?.replace(/[\u2009\u202f]/g, ' '))).toEqual(written)
  })
  test('distances and clocks are those of the person', () => {
    use('en-US')
    expect([distanceText(50), distanceText(5000), distanceText(1.6e6), clock('2024-05-04T21:05:00Z', 'UTC')].map((t) => t.replace(/\s/g, ' '))).toEqual(['164 ft', '3.1 mi', '994 mi', '9:05 PM'])
  })
})

test('a percent sign follows the language, not the country', () => {
  const before = locale
  const texts = ['en-GB', 'en-DE', 'de-DE'].map((tag) => {
    setLocale({ ...before, tag })
    return plain(percentText(11))
  })
  setLocale(before)
  expect(texts).toEqual(['11%', '11%', '11 %'])
})
test('lengths of time as people say them', () => expect([0, 55, 60, 165, 485, 1500].map((minutes) => plain(spanText(minutes * 60_000)))).toEqual(['1 min', '55 min', '1 h', '2 h 45 min', '8 h 5 min', '25 h']))
test('large numbers in a sentence are rounded', () => expect([7988, 1_503_218].map(roughly)).toEqual(['7,988', '1.5 million']))

test('a day lasts from midnight to midnight where the browser is', () => {
  const { start, end, zone } = hereOn(dayOf('2024-03-31'))
  const clockThere = (iso: string) => new Intl.DateTimeFormat('sv', { timeZone: zone, dateStyle: 'short', timeStyle: 'short' }).format(Date.parse(iso))
  expect([clockThere(start), clockThere(end)]).toEqual(['2024-03-31 00:00', '2024-04-01 00:00'])
})
