import { afterEach, describe, expect, test, vi } from 'vitest'
import { speak } from '../words'
import { dayOf, isoOf } from '../words/format'
import { localeOf, setLocale } from '../words/locale'
import { daysOf, highlight, matches } from './search'

vi.stubGlobal('document', { documentElement: {} })
const use = async (tag: string) => (setLocale(localeOf([tag])), speak(tag))
afterEach(() => use('en-GB'))

describe('names', () => {
  test.each([
    ['Café Jules', 'cafe'], ['Łódź', 'lodz'], ['Tromsø', 'tromso'], ['Ærøskøbing', 'Aeroskobing'], ['Großmarkt', 'grossmarkt'], ['Zürich', 'ZURICH'], ['St. Pauli', 'St. Pauli'], ['Aix-en-Provence', 'provence aix'], ["L'Aquila", 'aquila'],
    ['Sensō-ji', 'Sensoji'], ['Sensō-ji', 'senso ji'], ['Sensoji', 'Sensō-ji'], ['Saint-Étienne', 'saint etienne'], ["Philosopher's Path", 'path philosophers'], ['Hawaiʻi', 'hawaii'],
  ])('%s is found by %s', (name, text) => expect(matches(name, text)).toBe(true))
  test.each([['Rome', 'ome'], ['Rome', 'rome italy'], ['Rome', '?'], ['Rome', ''], ['Sensō-ji', 'ensoji']])('%s is not found by "%s"', (name, text) => expect(matches(name, text)).toBe(false))
  test('the matching words are highlighted', () => expect(highlight('Le Café Jules', 'jul cafe').spans).toEqual([[3, 7], [8, 13]]))
  test('all words of a joined name are highlighted', () => expect(highlight('Old Sensō-ji Gate', 'sensoji').spans).toEqual([[4, 9], [10, 12]]))
})

describe('dates', () => {
  const asked = (text: string) => daysOf(text, dayOf('2024-05-04')).map(({ from, to }) => (from === to ? isoOf(from) : `${isoOf(from)} ${isoOf(to)}`)).join()
  const BOTH = [['2019-10-12', '2019-10-12'], ['12.10.2019', '2019-10-12'], ['2019', '2019-01-01 2019-12-31'], ['2020-02', '2020-02-01 2020-02-29'], ['29.2.2019', ''], ['2019-13', ''], ['Lisbon', ''], ['Marseille 2019', ''], ['ramen May 2020', ''], ['Mai 2020 Hotel', '']]
  test.each([...BOTH, ['12 October 2019', '2019-10-12'], ['12th oct 2019', '2019-10-12'], ['October 12, 2019', '2019-10-12'], ['12/10/2019', '2019-10-12'], ['May 2020', '2020-05-01 2020-05-31'], ['Sept 2020', '2020-09-01 2020-09-30'],
    ['12th of May 2020', '2020-05-12'], ['Christmas 2018', '2018-12-24'], ['christmas market 2018', ''], ['today', '2024-05-04'], ['yesterday', '2024-05-03']])('in English: %s', (text, days) => expect(asked(text)).toBe(days))
  test.each([...BOTH, ['12. Oktober 2019', '2019-10-12'], ['12. Okt. 2019', '2019-10-12'], ['März 2020', '2020-03-01 2020-03-31'], ['Weihnachten 2018', '2018-12-24'], ['heute', '2024-05-04'], ['Gestern', '2024-05-03']])('in German: %s', async (text, days) => {
    await use('de-DE')
    expect(asked(text)).toBe(days)
  })
  test('Americans write the month first', async () => {
    await use('en-US')
    expect([asked('10/12/2019'), asked('12.10.2019')]).toEqual(['2019-10-12', '2019-10-12'])
  })
})
