import { expect, test } from 'vitest'
import type { Zone } from '../api/privacy-zones'
import { daysProblem, lifetimeText, withheldText } from './links'
import { allowedRadius, changeOf, circleAt, zoneAt, zoneName } from './zones'

const area = { lon: 5.12, lat: 52.09, radius: 200 }
const home: Zone = { ...area, id: 'a', name: '', home: true, enabled: true, removable: false, hidden_area: { ...area, radius: 400 } }

test('a link covers 1 to 366 days', () => {
  const lastDays = ['2019-12-31', '2020-01-01', '2020-12-31', '2021-01-01']
  expect(lastDays.map((to) => !daysProblem({ from: '2020-01-01', to }))).toEqual([false, true, true, false])
})

test('lifetimes are given in their largest unit', () => expect([15, 60, 43_200].map(lifetimeText)).toEqual(['15 minutes', '1 hour', '30 days']))

test('only what was withheld is named', () => {
  expect(withheldText({ stays: 1, routes: 2, photos: 0 })).toBe('Your privacy zones hide or shorten 1 stay and 2 routes.')
  expect(withheldText({ stays: 0, routes: 0, photos: 3 })).toBe('')
})

test('a change holds only what differs, so that a home is never moved', () => {
  expect(changeOf(home, '', { ...area, radius: 300 })).toEqual({ radius: 300 })
  expect(changeOf(home, 'Flat', { ...area, lat: 52 })).toEqual({ name: 'Flat', lon: 5.12, lat: 52 })
  expect(changeOf(undefined, 'Gym', area)).toEqual({ name: 'Gym', ...area })
})

test('what is drawn on the map becomes a zone that the server accepts', () => {
  expect([1, 250.4, 9000].map(allowedRadius)).toEqual([200, 250, 5000])
  expect(circleAt([181, 1.23456789])).toMatchObject({ lon: -179, lat: 1.234568, radius: 200 })
})

test('a click finds the smallest zone around it', () => {
  const large = { ...home, id: 'b', radius: 5000 }
  expect([52.09, 52.1, 53].map((lat) => zoneAt([large, home], [5.12, lat])?.id)).toEqual(['a', 'b', undefined])
})

test('a home is named after its place until it is renamed', () => {
  const [near, far] = [{ ...area, name: 'Flat' }, { ...area, lat: 52.1, name: 'Bakery' }]
  expect([zoneName(home, [far, near]), zoneName(home, [far]), zoneName({ ...home, name: 'Mine' }, [near])]).toEqual(['Flat', 'Home', 'Mine'])
})
