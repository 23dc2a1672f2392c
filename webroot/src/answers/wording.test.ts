import { afterEach, expect, test, vi } from 'vitest'
import type { Answer, HistoryQuery } from '../api/answers'
import { findAskedDay } from '../logic/search-query'
import { speak, w } from '../words'
import { BOLD_MARK } from '../words/answer-phrases'
import { dayOf } from '../words/format'
import { localeOf, setLocale } from '../words/locale'
import { describeQuery, listSides, nameSides } from './interpretation'
import { linkRecord } from './links'
import { describeAnswer, describeNotes } from './wording'

const YEAR = { from: '2019-01-01', to: '2019-12-31' }
const DAY = '2019-05-03'
const STAY = { name: 'Aquarium', town: 'Faro', start: `${DAY}T08:00:00Z`, end: `${DAY}T12:00:00Z`, zone: 'Europe/Lisbon', date: DAY }

const buildAnswer = (interpretation: HistoryQuery, fields: Partial<Answer>): Answer => ({ interpretation, evidence: [], days_without_data: 0, records_without_value: 0, ...fields })
const toPlain = (text: string): string => text.replaceAll(BOLD_MARK, '').replace(/[\u00a0\u202f]/g, ' ')
const readSentence = (answer: Answer): string => toPlain(describeAnswer(answer))
const listValues = (...values: number[]) => values.map((value) => ({ name: '2019', value }))

async function useLocale(tag: string): Promise<void> {
  vi.stubGlobal('document', { documentElement: {} })
  setLocale(localeOf([tag]))
  await speak(tag)
}

afterEach(() => void vi.unstubAllGlobals())

test.each<[english: string, german: string, HistoryQuery, Partial<Answer>]>([
  ['About 12 photos in 2019 seem to show “dogs”.', 'Etwa 12 Fotos im Jahr 2019 scheinen „dogs“ zu zeigen.', { operation: 'count', subject: 'photos', shows: 'dogs', ...YEAR }, { value: 12, unit: 'count' }],
  ['None found: no photo seems to show “dogs”.', 'Keines gefunden: Kein Foto scheint „dogs“ zu zeigen.', { operation: 'count', subject: 'photos', shows: 'dogs' }, { value: 0, unit: 'count' }],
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
  ['Your last film on Netflix was on 3 May 2019: Arrival.', 'Dein letzter Film auf Netflix war am 3. Mai 2019: Arrival.',
    { operation: 'last', subject: 'watches', kind: 'film', service: 'netflix' }, { date: DAY, name: 'Arrival' }],
  ['You watched 12 episodes of “Dark” in the evening in 2019.', 'Im Jahr 2019 hast du am Abend 12 Folgen von „Dark“ gesehen.',
    { operation: 'count', subject: 'watches', kind: 'episode', title: 'Dark', hours: '17:00-22:00', ...YEAR }, { value: 12, unit: 'count' }],
  ['You spent 2 h watching “Dark”.', 'Du hast 2 h lang „Dark“ geschaut.', { operation: 'total', subject: 'watches', title: 'Dark' }, { value: 7200, unit: 's' }],
  ['Your next appointment matching “dentist” is on 3 May 2019: Dentist, check-up.', 'Dein nächster Termin zum Stichwort „dentist“ ist am 3. Mai 2019: Dentist, check-up.',
    { operation: 'next', subject: 'events', title: 'dentist' }, { date: DAY, name: 'Dentist, check-up' }],
  ['Your calendar has 3 appointments with Maja after 14:00.', 'Dein Kalender enthält nach 14:00 Uhr 3 Termine mit Maja.',
    { operation: 'count', subject: 'events', person: 'Maja', hours: '14:00-24:00' }, { value: 3, unit: 'count' }],
  ['You last saw Maja on 3 May 2019 (Lisbon).', 'Du hast Maja zuletzt am 3. Mai 2019 gesehen (Lissabon).', { operation: 'last', subject: 'encounters', person: 'Maja' }, { date: DAY, name: 'Lisbon' }],
  ['Maja’s next birthday is on 3 May 2019.', 'Der nächste Geburtstag von Maja ist am 3. Mai 2019.', { operation: 'next', subject: 'birthdays', person: 'Maja' }, { date: DAY, name: 'Maja' }],
  ['Your next birthday is on 3 May 2019.', 'Dein nächster Geburtstag ist am 3. Mai 2019.', { operation: 'next', subject: 'birthdays', person_id: 'me' }, { date: DAY, name: 'You' }],
  ['You last moved to Leipzig on 3 May 2019.', 'Du bist zuletzt am 3. Mai 2019 nach Leipzig gezogen.', { operation: 'last', subject: 'homes', place: 'Leipzig' }, { date: DAY, name: 'Leipzig' }],
  ['Your lowest weight in 2019 was 69.3 kg, on 3 May 2019.', 'Im Jahr 2019 war dein Gewicht am 3. Mai 2019 mit 69,3 kg am niedrigsten.',
    { operation: 'smallest', subject: 'health', kind: 'weight', ...YEAR }, { value: 69.26, unit: 'kg', date: DAY }],
  ['Your highest heart rate was 91 bpm, on 3 May 2019 (daily average).', 'Deine Herzfrequenz war am 3. Mai 2019 mit 91 Schlägen/min am höchsten (Tagesmittel).',
    { operation: 'largest', subject: 'health', kind: 'heart_rate' }, { value: 91.2, unit: 'bpm', date: DAY }],
  ['Your average REM sleep was 1 h 30 min per night.', 'Dein REM-Schlaf betrug im Durchschnitt 1 h 30 min pro Nacht.', { operation: 'average', subject: 'sleep', kind: 'rem_sleep' }, { value: 5400, unit: 's' }],
  ['Your ascent during hikes was 1,200 m.', 'Dein Anstieg betrug bei Wanderungen 1.200 m.', { operation: 'total', subject: 'workouts', sport: 'hike', measure: 'elevation' }, { value: 1200, unit: 'm' }],
  ['Your weight was over 80 kg on 12 days.', 'Dein Gewicht betrug an 12 Tagen über 80 kg.',
    { operation: 'count', subject: 'health', kind: 'weight', measure: 'days', min: 80.01, bounded: 'value' }, { value: 12, unit: 'day' }],
  ['You went on 3 runs of over 10 km.', 'Du hast 3 Läufe von über 10 km absolviert.',
    { operation: 'count', subject: 'workouts', sport: 'run', min: 10_000.01, bounded: 'distance' }, { value: 3, unit: 'count' }],
  ['You had 12 days with over 10,000 steps in 2019.', 'Im Jahr 2019 hattest du 12 Tage mit über 10.000 Schritten.',
    { operation: 'count', subject: 'steps', measure: 'days', min: 10_001, bounded: 'count', ...YEAR }, { value: 12, unit: 'day' }],
  ['You had 1 day with under 6 h of sleep.', 'Du hattest 1 Tag mit unter 6 h Schlaf.', { operation: 'count', subject: 'sleep', measure: 'days', max: 21_599.99, bounded: 'duration' }, { value: 1, unit: 'day' }],
  ['You had 2 days with at least 10 km of walks.', 'Du hattest 2 Tage mit Fußwegen von insgesamt mindestens 10 km.',
    { operation: 'count', subject: 'moves', mode: 'walk', measure: 'days', by: 'day', min: 10_000, bounded: 'distance' }, { value: 2, unit: 'day' }],
  ['You had 23 days without workouts.', 'Du hattest 23 Tage ohne Trainings.', { operation: 'count', subject: 'workouts', measure: 'days', without: true }, { value: 23, unit: 'day' }],
  ['You were at a museum in Lisbon twice.', 'Du warst zweimal an einem Ort der Kategorie „Museum“ in Lissabon.',
    { operation: 'count', subject: 'visits', kind: 'museum', place: 'Lisbon' }, { value: 2, unit: 'count' }],
  ['March 2019 ranks last, with 0 searches.', 'Der letzte Platz geht an März 2019 mit 0 Suchen.',
    { operation: 'smallest', subject: 'searches', by: 'month' }, { value: 0, unit: 'count', name: '2019-03', rows: [{ name: '2019-03', value: 0 }, { name: '2019-04', value: 2 }] }],
  ['23:00–00:00 ranks first, with 4 posts.', 'Platz 1 geht an 23:00–00:00 mit 4 Beiträgen.', { operation: 'rank', subject: 'posts', by: 'hour' }, { unit: 'count', rows: [{ name: '23', value: 4 }] }],
  ['Your sleep from Monday to Friday most often began between 23:00 and 00:00 (9 days).', 'Montags bis freitags begann dein Schlaf am häufigsten zwischen 23:00 und 00:00 Uhr (9 Tage).',
    { operation: 'rank', subject: 'sleep', by: 'hour', weekdays: ['monday', 'tuesday', 'wednesday', 'thursday', 'friday'] }, { unit: 'day', rows: [{ name: '23', value: 9 }] }],
  ['The number was higher for emails (9) than for calls (8).', 'Die Anzahl war für E-Mails (9) höher als für Anrufe (8).',
    { operation: 'compare', subject: 'contact', sides: [{ channel: 'email' }, { channel: 'call' }] }, { unit: 'count', rows: listValues(9, 8) }],
  ['In 2019, the distance was higher for car journeys (8 km) than for bike rides (2 km).', 'Im Jahr 2019 war die Strecke für Autofahrten (8 km) höher als für Radfahrten (2 km).',
    { operation: 'compare', subject: 'moves', measure: 'distance', ...YEAR, sides: [{ mode: 'cycle' }, { mode: 'car' }] }, { unit: 'm', rows: listValues(2000, 8000) }],
  ['The number was the same in the morning and at night (2 runs).', 'Die Anzahl war am Morgen und in der Nacht gleich (2 Läufe).',
    { operation: 'compare', subject: 'workouts', sport: 'run', sides: [{ hours: '05:00-12:00' }, { hours: '22:00-05:00' }] }, { unit: 'count', rows: listValues(2, 2) }],
  ['You were last in Japan on 3 May 2019 (Kyoto, according to photos).', 'Du warst zuletzt am 3. Mai 2019 in Japan (Kyoto, laut Fotos).',
    { operation: 'last', subject: 'visits', place: 'Japan', place_id: 'JP' }, { date: DAY, name: 'Kyoto', from_photos: 1, evidence: [{ date: DAY, from_photos: true }] }],
  ['On 3 May 2019, you were in Faro (according to photos).', 'Am 3. Mai 2019 warst du in Faro (laut Fotos).',
    { operation: 'at', subject: 'visits', from: DAY, to: DAY }, { date: DAY, from_photos: 1, rows: [{ ...STAY, name: 'Faro', from_photos: true }] }],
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
  expect(describeNotes(answer)).toBe('The data ends on May 3, 2019. There is no data for 1 day.')
})

test('health values and hours follow the units and the clock of the user', async () => {
  await useLocale('en-US')
  expect(readSentence(buildAnswer({ operation: 'last', subject: 'health', kind: 'weight' }, { value: 70, unit: 'kg', date: DAY }))).toBe('Your last recorded weight was 154.3 lb, on May 3, 2019.')
  expect(toPlain(describeQuery({ operation: 'count', subject: 'notes', hours: '14:00-24:00' }))).toBe('Number · notes · after 2:00 PM · All time')
  expect(toPlain(describeQuery({ operation: 'count', subject: 'moves', min: 10_000.01, max: 16_093.44, bounded: 'distance' }))).toContain('of over 10 km and at most 10 mi')
})

test('ties and days from photos are stated', async () => {
  const answer = buildAnswer({ operation: 'rank', subject: 'days', by: 'country' }, { ties: 3, from_photos: 1, rows: listValues(2) })
  await useLocale('en-IE')
  expect(describeNotes(answer)).toBe('3 other countries had the same value. For 1 day, your location is known only from photos.')
  await useLocale('de-DE')
  expect(describeNotes(answer)).toBe('Gleichauf liegen noch 3 Länder. Für einen Tag ist dein Aufenthaltsort nur aus Fotos bekannt.')
})

test.each<[string, HistoryQuery]>([
  ['Number · episodes · of “Dark” · on Netflix · of at least 10 min and under 1 h · before 09:00 · All time',
    { operation: 'count', subject: 'watches', kind: 'episode', title: 'Dark', service: 'netflix', min: 600, max: 3599.99, bounded: 'duration', hours: '00:00-09:00' }],
  ['Number · runs from workouts · days without runs · (heart rate over 150 bpm) · All time',
    { operation: 'count', subject: 'workouts', sport: 'run', measure: 'days', without: true, min: 150.01, bounded: 'heart_rate' }],
  ['Average · Resting heart rate · in 2019', { operation: 'average', subject: 'health', kind: 'resting_heart_rate', measure: 'value', ...YEAR }],
  ['Comparison · Total · All time · visits, at a gym vs swims from workouts', { operation: 'compare', subject: 'visits', sides: [{ kind: 'gym' }, { subject: 'workouts', sport: 'swim' }] }],
])('it is understood as: %s', async (expected, query) => {
  await useLocale('en-IE')
  expect(toPlain(describeQuery(query))).toBe(expected)
})

test('the sides of a comparison are named by what sets them apart', async () => {
  await useLocale('en-IE')
  const listLabels = (...sides: Partial<HistoryQuery>[]) => nameSides(listSides({ operation: 'compare', subject: 'contact', channel: 'call', sides })).map(({ label }) => label)
  expect(listLabels({ person: 'Maja' }, { person: 'Ole' })).toEqual(['Calls with Maja', 'Calls with Ole'])
  expect(listLabels({ direction: 'sent' }, { direction: 'received' })).toEqual(['Calls (outgoing)', 'Calls (incoming)'])
  expect(listLabels(YEAR, {})).toEqual(['In 2019', 'Overall'])
  expect(listLabels({ operation: 'average' }, {})).toEqual(['Average', 'Total'])
})

const SUBJECTS: Record<HistoryQuery['subject'], NonNullable<Answer['unit']>> = {
  visits: 's', days: 'day', countries: 'day', trips: 'night', moves: 'm', contact: 's', workouts: 'm', steps: 'count', sleep: 's', plays: 's', photos: 'day',
  watches: 's', events: 's', posts: 'day', searches: 'day', pages: 'day', notes: 'day', health: 'kg', homes: 'day', encounters: 'day', birthdays: 'day',
  spending: 'money', purchases: 'money',
}

/** One answer for each subject, operation and unit, with and without conditions. */
function* listAnswers(): Generator<Answer> {
  const conditions: Partial<HistoryQuery>[] = [{}, { ...YEAR, place: 'Faro', hours: '05:00-12:00' }, { min: 3, bounded: 'count' }, { without: true }]
  for (const [subject, ownUnit] of Object.entries(SUBJECTS) as [HistoryQuery['subject'], NonNullable<Answer['unit']>][]) {
    for (const operation of Object.keys(w.answers.operations) as HistoryQuery['operation'][]) {
      const query: HistoryQuery = {
        operation, subject, ...(subject === 'health' && { kind: 'weight' }), ...(operation === 'rank' && { by: 'year' }), ...(operation === 'compare' && { sides: [{ weekdays: ['monday'] }, {}] }),
      }
      const rows = operation === 'at' || operation === 'list' ? [STAY] : operation === 'rank' || operation === 'compare' ? listValues(2, 1) : []
      const date = ['first', 'last', 'next', 'largest', 'smallest'].includes(operation) && { date: DAY, name: 'Name' }
      for (const unit of ['count', ownUnit] as const) yield* conditions.map((own) => buildAnswer({ ...query, ...own }, { value: 2, unit, rows, ...date }))
    }
  }
}

test.each(['en-IE', 'de-DE'])('every subject and operation yields a whole sentence in %s', async (tag) => {
  await useLocale(tag)
  const flaw = /undefined|null|NaN|false|\[object|^ | $| {2}| [,.)]|\(\)/
  for (const answer of listAnswers()) {
    expect(readSentence(answer)).toMatch(/^[\p{Lu}\d].*\.$/u)
    expect(readSentence(answer)).not.toMatch(flaw)
    expect(describeQuery(answer.interpretation)).not.toMatch(flaw)
  }
})

test('a record links to its own page, or else to its day', () => {
  const link = (query: Omit<HistoryQuery, 'operation'>) => linkRecord({ operation: 'last', ...query }, { date: DAY, id: 'a', name: 'Maja' })
  expect([link({ subject: 'contact', channel: 'email' }), link({ subject: 'events' }), link({ subject: 'birthdays', person_id: 'b' }), link({ subject: 'homes' })])
    .toEqual(['#/mail/a', `#/day/${DAY}?entry=a`, '#/people/b', `#/day/${DAY}`])
})

test('the day of a question takes precedence over that of the filters, and a period is not a day', () => {
  const filters = [{ type: 'time' as const, value: '2020-05-03/2020-05-03', text: 'today', start: 0, end: 5 }]
  expect(findAskedDay({ filters })).toBe(dayOf('2020-05-03'))
  expect(findAskedDay({ filters, answer: buildAnswer({ operation: 'at', subject: 'visits', from: DAY, to: DAY }, {}) })).toBe(dayOf(DAY))
  expect(findAskedDay({ filters, answer: buildAnswer({ operation: 'count', subject: 'trips', ...YEAR }, {}) })).toBeUndefined()
})
