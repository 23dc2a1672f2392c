import { afterEach, expect, test, vi } from 'vitest'
import type { Answer, HistoryQuery } from '../api/answers'
import { speak } from '../words'
import { BOLD_MARK } from '../words/answer-phrases'
import { localeOf, setLocale } from '../words/locale'
import { describeAnchor, describeAnchorChoice } from './relations'
import { describeAnswer } from './wording'

const RUNS = { operation: 'list', subject: 'workouts', sport: 'run' } as const
const TRIP = { operation: 'list', subject: 'trips', place: 'Japan', place_id: 'JP' } as const
const STEPS = { operation: 'total', subject: 'steps' } as const
const COUNT = { value: 9000, unit: 'count' } as const

const toPlain = (text: string): string => text.replaceAll(BOLD_MARK, '').replace(/[\u00a0\u2009\u202f]/g, ' ')

async function useLocale(tag: string): Promise<void> {
  vi.stubGlobal('document', { documentElement: {} })
  setLocale(localeOf([tag]))
  await speak(tag)
}

afterEach(() => void vi.unstubAllGlobals())

test.each<[english: string, german: string, HistoryQuery, Partial<Answer>]>([
  ['You took 9,000 steps on days with runs.', 'An Tagen mit Läufen hast du 9.000 Schritte gemacht.',
    { ...STEPS, related: RUNS, relation: 'same-day' }, COUNT],
  ['You took 9,000 steps during your trip to Japan.', 'Auf deiner Reise nach Japan hast du 9.000 Schritte gemacht.',
    { ...STEPS, related: TRIP, relation: 'during', related_unique: true }, COUNT],
  ['You took 9,000 steps on the first day of your trip to Japan.', 'Am ersten Tag deiner Reise nach Japan hast du 9.000 Schritte gemacht.',
    { ...STEPS, related: TRIP, relation: 'same-day', related_days: '1', related_unique: true }, COUNT],
  ['You took 9,000 steps in the 7 days after your longest run.', 'In den 7 Tagen nach deinem längsten Lauf hast du 9.000 Schritte gemacht.',
    { ...STEPS, related: { ...RUNS, operation: 'largest' }, relation: 'after', related_days: '1-7' }, COUNT],
  ['You took 9,000 steps since your last move to Leipzig.', 'Seit deinem letzten Umzug nach Leipzig hast du 9.000 Schritte gemacht.',
    { ...STEPS, related: { operation: 'last', subject: 'homes', place: 'Leipzig' }, relation: 'since' }, COUNT],
  ['You took 9,000 steps on your top day for photos and videos.', 'An deinem stärksten Tag für Fotos und Videos hast du 9.000 Schritte gemacht.',
    { ...STEPS, related: { operation: 'largest', subject: 'photos', by: 'day' }, relation: 'same-day' }, COUNT],
  ['You went on 3 runs on days with over 10,000 steps.', 'An Tagen mit über 10.000 Schritten hast du 3 Läufe absolviert.',
    { ...RUNS, operation: 'count', related: { operation: 'list', subject: 'steps', min: 10001, bounded: 'count' }, relation: 'same-day' }, { value: 3, unit: 'count' }],
  ['You went on 3 runs before appointments (on the same day).', 'Vor Terminen (am selben Tag) hast du 3 Läufe absolviert.',
    { ...RUNS, operation: 'count', related: { operation: 'list', subject: 'events' }, relation: 'before', related_days: '0' }, { value: 3, unit: 'count' }],
  ['After your trip to Japan, you were at Aquarium (3 May 2019).', 'Nach deiner Reise nach Japan warst du am Ort „Aquarium“ (3. Mai 2019).',
    { operation: 'first', subject: 'visits', related: TRIP, relation: 'after' }, { date: '2019-05-03', name: 'Aquarium' }],
  ['Your average was higher on days with runs (8 h) than on days without runs (7 h).', 'Der Durchschnitt war an Tagen mit Läufen (8 h) höher als an Tagen ohne Läufe (7 h).',
    { operation: 'compare', subject: 'sleep', measure: 'duration', sides: [{ operation: 'average', related: RUNS, relation: 'same-day' }, { operation: 'average', related: { ...RUNS, without: true }, relation: 'same-day' }] },
    { unit: 's', rows: [{ name: '', value: 28800 }, { name: '', value: 25200 }] }],
])('%s', async (english, german, interpretation, fields) => {
  const answer: Answer = { interpretation, evidence: [], days_without_data: 0, records_without_value: 0, ...fields }
  await useLocale('en-GB')
  expect(toPlain(describeAnswer(answer))).toBe(english)
  await useLocale('de')
  expect(toPlain(describeAnswer(answer))).toBe(german)
})

test('anchors are named with their days, and a choice with its time', async () => {
  await useLocale('en-GB')
  expect([
    describeAnchor(TRIP, { name: 'Tokyo', date: '2019-05-03', last_date: '2019-05-09', count: 1 }),
    describeAnchor(RUNS, { date: '2019-05-03', last_date: '2019-06-01', count: 4 }),
    describeAnchorChoice(RUNS, 'Morning run', '2019-05-03', '07:30'),
  ].map(toPlain)).toEqual(['Tokyo, 3 – 9 May 2019', '4 runs, 3 May – 1 June 2019', 'Morning run, 3 May 2019, 07:30'])
})
