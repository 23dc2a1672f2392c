import { afterEach, expect, test, vi } from 'vitest'
import type { Answer, HistoryQuery } from '../api/answers'
import { findAskedDay } from '../logic/search-query'
import { speak } from '../words'
import { BOLD_MARK } from '../words/answer-phrases'
import { dayOf } from '../words/format'
import { localeOf, setLocale } from '../words/locale'
import { describeAnswer, describeGaps, describeQuery } from './wording'

const YEAR = { from: '2019-01-01', to: '2019-12-31' }
const DAY = '2019-05-03'
const STAY = { name: 'Aquarium', town: 'Faro', start: `${DAY}T08:00:00Z`, end: `${DAY}T12:00:00Z`, zone: 'Europe/Lisbon', date: DAY }

const buildAnswer = (interpretation: HistoryQuery, fields: Partial<Answer>): Answer => ({ interpretation, evidence: [], days_without_data: 0, records_without_value: 0, ...fields })
const readSentence = (answer: Answer): string => describeAnswer(answer).replaceAll(BOLD_MARK, '').replaceAll('\u00a0', ' ')

async function useLocale(tag: string): Promise<void> {
  vi.stubGlobal('document', { documentElement: {} })
  setLocale(localeOf([tag]))
  await speak(tag)
}

afterEach(() => void vi.unstubAllGlobals())

test.each<[english: string, german: string, HistoryQuery, Partial<Answer>]>([
  ['On 3 May 2019 at 10:15, you were at Aquarium in Faro.', 'Am 3. Mai 2019 um 10:15 warst du am Ort „Aquarium“ in Faro.',
    { operation: 'at', subject: 'visits', from: DAY, to: DAY, time: '10:15' }, { rows: [STAY] }],
  ['You were last in the Netherlands on 3 May 2019.', 'Du warst zuletzt am 3. Mai 2019 in den Niederlanden.',
    { operation: 'last', subject: 'visits', place: 'Netherlands', place_id: 'NL' }, { date: DAY }],
  ['Your first email from Maren Holm was on 3 May 2019.', 'Deine erste E-Mail von Maren Holm war am 3. Mai 2019.',
    { operation: 'first', subject: 'contact', channel: 'email', direction: 'received', person: 'Maren Holm' }, { date: DAY }],
  ['You were in Lisbon once in May 2019.', 'Im Mai 2019 warst du einmal in Lissabon.',
    { operation: 'count', subject: 'visits', place: 'Lisbon', from: '2019-05-01', to: '2019-05-31' }, { value: 1, unit: 'count' }],
  ['You spent 1 night abroad since 3 May 2019.', 'Seit dem 3. Mai 2019 hast du 1 Nacht im Ausland verbracht.',
    { operation: 'count', subject: 'days', place: 'abroad', place_id: 'abroad', from: DAY }, { value: 1, unit: 'night' }],
  ['You visited 4 countries in 2019.', 'Im Jahr 2019 hast du 4 Länder besucht.', { operation: 'count', subject: 'countries', ...YEAR }, { value: 4, unit: 'count' }],
  ['You took 2 flights to Switzerland.', 'Du hast 2 Flüge in die Schweiz gemacht.',
    { operation: 'count', subject: 'moves', mode: 'plane', direction: 'to', place_id: 'CH' }, { value: 2, unit: 'count' }],
  ['You slept an average of 7 h 30 min per night on Saturdays and Sundays.', 'Samstags und sonntags hast du durchschnittlich 7 h 30 min pro Nacht geschlafen.',
    { operation: 'average', subject: 'sleep', weekdays: ['sunday', 'saturday'] }, { value: 27_000, unit: 's' }],
  ['Your longest run was 21.1 km, on 3 May 2019.', 'Dein längster Lauf war 21,1 km lang und begann am 3. Mai 2019.',
    { operation: 'largest', subject: 'workouts', sport: 'run' }, { value: 21_097, unit: 'm', date: DAY }],
  ['Your top day for steps was 3 May 2019, with 30,000 steps.', 'Dein Rekordtag für Schritte war der 3. Mai 2019 mit 30.000 Schritten.',
    { operation: 'largest', subject: 'steps', by: 'day' }, { value: 30_000, unit: 'count', date: DAY }],
  ['Italy ranks first in 2019, with 12 days.', 'Platz 1 geht im Jahr 2019 an Italien mit 12 Tagen.',
    { operation: 'rank', subject: 'days', by: 'country', ...YEAR }, { unit: 'day', rows: [{ name: 'Italy', code: 'IT', value: 12 }] }],
  ['You were in 2 countries, and spent the most time in Italy (12 days).', 'Du warst in 2 Ländern, am längsten in Italien (12 Tage).',
    { operation: 'rank', subject: 'days', by: 'country' }, { unit: 'day', rows: [{ name: 'Italy', code: 'IT', value: 12 }, { name: 'Malta', code: 'MT', value: 1 }] }],
  ['You played Nena twice.', 'Du hast Nena zweimal gehört.', { operation: 'count', subject: 'plays', artist: 'Nena' }, { value: 2, unit: 'count' }],
  ['a*ha shares first place, with 3 plays.', 'Ein geteilter erster Platz geht an a*ha mit 3 Wiedergaben.',
    { operation: 'rank', subject: 'plays', by: 'artist' }, { unit: 'count', rows: [{ name: 'a*ha', value: 3 }, { name: 'Nena', value: 3 }] }],
])('%s', async (english, german, query, fields) => {
  await useLocale('en-IE')
  expect(readSentence(buildAnswer(query, fields))).toBe(english)
  await useLocale('de-DE')
  expect(readSentence(buildAnswer(query, fields))).toBe(german)
})

test('an answer has the units of the user, and names its source and its gaps', async () => {
  await useLocale('en-US')
  const answer = buildAnswer({ operation: 'total', subject: 'moves', mode: 'train', measure: 'distance' }, { value: 16_093, unit: 'm', days_without_data: 1, data_to: DAY })
  expect(readSentence(answer)).toBe('You travelled 10 mi by train.')
  expect(describeQuery(answer.interpretation)).toBe('Total · train journeys from the timeline · distance · All time')
  expect(describeGaps(answer)).toBe('The data ends on May 3, 2019. There is no data for 1 day.')
})

test('the day of a question takes precedence over that of the filters, and a period is not a day', () => {
  const filters = [{ type: 'time' as const, value: '2020-05-03/2020-05-03', text: 'today', start: 0, end: 5 }]
  expect(findAskedDay({ filters })).toBe(dayOf('2020-05-03'))
  expect(findAskedDay({ filters, answer: buildAnswer({ operation: 'at', subject: 'visits', from: DAY, to: DAY }, {}) })).toBe(dayOf(DAY))
  expect(findAskedDay({ filters, answer: buildAnswer({ operation: 'count', subject: 'trips', ...YEAR }, {}) })).toBeUndefined()
})
