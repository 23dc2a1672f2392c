import { expect, test, vi } from 'vitest'
import { translateTownId, translateTowns } from './towns'

vi.mock('./index', async () => ({ w: (await import('./de')).de }))

test('towns and the places named after them are German wherever a response has them', () => {
  const stay = { town: 'Lisbon', country_code: 'PT', place: { id: '1', name: 'Place 2 in Lisbon, mostly Sundays' } }
  const named = { id: '2', town: 'Lisbon', country_code: 'PT', name: 'Lunch in Lisbon' }
  expect(translateTowns({ life: { towns: [{ name: 'Copenhagen', country: 'DK' }] }, stays: [stay, named], to: { name: 'Tokyo', town: 'Tokyo' } })).toEqual({
    life: { towns: [{ name: 'Kopenhagen', country: 'DK' }] },
    stays: [
      { town: 'Lissabon', country_code: 'PT', place: { id: '1', name: 'Place 2 in Lissabon, mostly Sundays' } },
      { id: '2', town: 'Lissabon', country_code: 'PT', name: 'Lunch in Lisbon' },
    ],
    to: { name: 'Tokio', town: 'Tokio' },
  })
  expect(['PT.Lisbon', 'PT.Lissabon'].map(translateTownId)).toEqual(['PT.Lissabon', 'PT.Lissabon'])
})

test('a namesake in another country keeps its name', () => {
  const day = (country: string) => translateTowns([{ town: 'Naples' }, { town: 'Naples', country_code: country }]).map(({ town }) => town)
  expect(day('US')).toEqual(['Naples', 'Naples'])
  expect(day('IT')).toEqual(['Neapel', 'Neapel'])
})
