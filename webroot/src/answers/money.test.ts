import { afterEach, expect, test, vi } from 'vitest'
import type { Answer, HistoryQuery } from '../api/answers'
import { speak } from '../words'
import { BOLD_MARK } from '../words/answer-phrases'
import { localeOf, setLocale } from '../words/locale'
import { describeAnswer, describeNotes } from './wording'

const SPENDING = { subject: 'spending', measure: 'amount' } as const
const HOTELS = { subject: 'purchases', kind: 'hotel' } as const
const EUROS = { amounts: [{ currency: 'EUR', amount: '1948.90' }], currency: 'EUR' }
const DAY = '2019-05-03'

const buildRow = (name: string, amount: string, currency: string) => ({ name, value: Number(amount), amount, currency })
const buildAnswer = (interpretation: HistoryQuery, fields: Partial<Answer>): Answer =>
  ({ interpretation, evidence: [], days_without_data: 0, records_without_value: 0, ...(interpretation.measure && { unit: 'money' }), ...fields })

async function readInBothLanguages(describe: () => string): Promise<string[]> {
  vi.stubGlobal('document', { documentElement: {} })
  const texts = []
  for (const tag of ['en-GB', 'de-DE']) {
    setLocale(localeOf([tag]))
    await speak(tag)
    texts.push(describe().replaceAll(BOLD_MARK, '').replace(/[\u00a0\u202f]/g, ' '))
  }
  return texts
}

afterEach(() => void vi.unstubAllGlobals())

test.each<[english: string, german: string, HistoryQuery, Partial<Answer>]>([
  ['You spent €0.30 and JP¥2,400 in Japan.', 'Du hast in Japan 0,30 € und 2.400 ¥ ausgegeben.',
    { operation: 'total', ...SPENDING, place: 'Japan', place_id: 'JP' }, { amounts: [{ currency: 'EUR', amount: '0.30' }, { currency: 'JPY', amount: '2400' }] }],
  ['You spent an average of €1,948.90 per month.', 'Du hast durchschnittlich 1.948,90 € pro Monat ausgegeben.', { operation: 'average', ...SPENDING, by: 'month' }, EUROS],
  ['Your largest payment came to €1,948.90, on 3 May 2019: Landlord.', 'Deine größte Zahlung belief sich auf 1.948,90 €, am 3. Mai 2019: Landlord.',
    { operation: 'largest', ...SPENDING }, { ...EUROS, date: DAY, name: 'Landlord' }],
  ['Your last payment was on 3 May 2019 (€1,948.90): Landlord.', 'Deine letzte Zahlung war am 3. Mai 2019 (1.948,90 €): Landlord.',
    { operation: 'last', ...SPENDING }, { ...EUROS, date: DAY, name: 'Landlord' }],
  ['May 2019 ranks first, with €5.00.', 'Platz 1 geht an Mai 2019 mit 5,00 €.',
    { operation: 'rank', ...SPENDING, by: 'month' }, { rows: [buildRow('2019-05', '5.00', 'EUR'), buildRow('2019-04', '5', 'JPY')] }],
  ['The amount was higher in Oslo (€7.00) than in Faro (€5.00).', 'Der Betrag war in Oslo (7,00 €) höher als in Faro (5,00 €).',
    { operation: 'compare', ...SPENDING, sides: [{ place: 'Faro' }, { place: 'Oslo' }] },
    { rows: [buildRow('Faro', '5.00', 'EUR'), buildRow('Oslo', '7.00', 'EUR'), buildRow('Faro', '900', 'JPY'), buildRow('Oslo', '0', 'JPY')] }],
  ['You made 2 payments of over €100.', 'Du hast 2 Zahlungen von über 100 € getätigt.',
    { operation: 'count', ...SPENDING, measure: 'count', currency: 'EUR', min: 100.01, bounded: 'amount' }, { value: 2, unit: 'count' }],
  ['Your hotel bookings in Faro came to €1,948.90.', 'Deine Hotelbuchungen kosteten in Faro 1.948,90 €.', { operation: 'total', ...HOTELS, measure: 'amount', place: 'Faro' }, { ...EUROS, value: 1948.9 }],
  ['Your last hotel booking in Faro was on 3 May 2019: Hotel Mar.', 'Deine letzte Hotelbuchung in Faro war am 3. Mai 2019: Hotel Mar.',
    { operation: 'last', ...HOTELS, place: 'Faro' }, { date: DAY, name: 'Hotel Mar' }],
])('%s', async (english, german, query, fields) => {
  expect(await readInBothLanguages(() => describeAnswer(buildAnswer(query, fields)))).toEqual([english, german])
})

test('says what an answer has used and left out', async () => {
  const answer = buildAnswer({ operation: 'total', ...SPENDING }, { sources: ['payments'], payments_without_place: 2 })
  expect(await readInBothLanguages(() => describeNotes(answer))).toEqual([
    'This is based on your payments. Currencies are not converted, so each has its own result. 2 payments have no place and could not be included.',
    'Die Antwort beruht auf deinen Zahlungen. Währungen werden nicht umgerechnet, daher hat jede ihr eigenes Ergebnis. 2 Zahlungen haben keinen Ort und zählen nicht mit.',
  ])
})
