import { expect, test } from 'vitest'
import type { Note } from '../api/edits'
import { dayOf, isoOf } from '../words/format'
import { Life } from './life'
import { listMemories } from './memories'

const town = (name: string) => ({ name, country: 'NL', hue: 0, lon: 5, lat: 52 })
const days = dayOf('2023-01-01') - dayOf('2019-01-01')
const away = dayOf('2020-06-10') - dayOf('2019-01-01')
const life = new Life({
  first: '2019-01-01', days, towns: [town('Utrecht'), town('Delft')], nights: [[0, away], [1, 1], [0, days - away - 1]],
  km: [], homes: [{ from: '2019-01-01', to: '2022-12-31', town: 0 }], trips: [], countries: [], years: [],
})
const note = (date: string): Note => ({ id: date, made: date, subject: 'day', date, text: 'Moved in.' })

function list(now: string, photos: Record<string, number>, notes: Note[] = [], known: Life | null = life): string[] {
  const photoDays = Object.entries(photos).map(([day, count]) => ({ day, count }))
  return listMemories({ life: known, photoDays, notes }, dayOf(now)).map((memory) => isoOf(memory.day))
}

test('photos lead, then notes, then days away, and ordinary days are left out', () => {
  expect(list('2023-06-10', { '2019-06-10': 2, '2022-06-11': 50 }, [note('2021-06-10')])).toEqual(['2019-06-10', '2021-06-10', '2020-06-10'])
  expect(list('2023-06-10', { '2019-06-10': 20, '2020-06-10': 1 })).toEqual(['2020-06-10', '2019-06-10'])
  expect(list('2023-03-01', {})).toEqual([])
})

test('a date without photos takes the nearest day that has some, within three days', () => {
  expect(list('2023-06-10', { '2019-06-08': 9, '2021-06-11': 1 })).toEqual(['2021-06-11', '2020-06-10'])
  expect(list('2023-03-01', { '2021-03-05': 1 })).toEqual([])
})

test('recent days are no memories, and the turn of the year is no limit', () => {
  expect(list('2023-01-02', { '2023-01-02': 5, '2022-12-31': 5, '2021-12-31': 1 }, [], null)).toEqual(['2021-12-31'])
  expect(list('2023-12-31', { '2023-01-01': 1 }, [], null)).toEqual(['2023-01-01'])
})
