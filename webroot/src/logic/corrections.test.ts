import { expect, test } from 'vitest'
import type { Correction, Place } from '../api/types'
import { tell } from './corrections'
import { dayOf } from '../words/format'

const cafe: Place = { id: 'a', name: 'Café Jules', named: true, lon: 5.12, lat: 52.09, town: 'Utrecht', country: 'Netherlands', country_code: 'NL', hue: 1, visits: 3, minutes: 60, first: '', last: '' }
const say = (c: Correction) => tell(c, [{ ...cafe, id: 'b', name: 'Elsewhere', lon: 6 }, cafe], (id) => `Phone ${id}`)
const noon = '2019-05-07T12:00:00Z'

test('the name of a place is told with the place', () => {
  const told = say({ kind: 'name-place', lon: 5.1201, lat: 52.0901, name: 'Café Jules' })
  expect(told.text).toBe('Place renamed to *Café Jules*')
  expect(told.place).toBe(cafe)
})
test('a place that is far from all others is only told', () => expect(say({ kind: 'move-stay', at: noon, lon: 10, lat: 50 })).toMatchObject({ text: 'Stay moved to another place', place: undefined }))
test('what happened on a day leads to the day', () => expect(say({ kind: 'set-mode', at: noon, mode: 'bus' })).toMatchObject({ text: 'Travel mode changed: *Bus*', days: { from: dayOf('2019-05-07'), to: dayOf('2019-05-07') } }))
test('a device has its name and its time', () => expect(say({ kind: 'carry-device', start: noon, end: '2020-01-02T12:00:00Z', source: 'google.records', device: '7' })).toMatchObject({ text: '*Phone 7* included in your timeline', days: { to: dayOf('2020-01-02') } }))
test.each([
  ['retime-stay', 'Stay times changed'], ['merge-stays', 'Stays merged'], ['split-stay', 'Stay split'], ['hide-stay', 'Stay hidden'], ['confirm-stay', 'Stay confirmed'],
  ['delete', 'Period permanently deleted and excluded from future imports'], ['prefer-payload', 'Google Timeline: use the most accurate version of conflicting records'], ['of-the-future', 'Other correction'],
])('%s is described', (kind, text) =>
  expect(say({ kind: kind as Correction['kind'], at: noon, first: noon, last: noon, start: noon, end: noon, source: 'google.records', payload: 'most-accurate' }).text).toBe(text))
