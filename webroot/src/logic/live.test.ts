import { expect, test } from 'vitest'
import type { LiveDevice } from '../api/devices'
import type { Day } from '../api/types'
import { isoOf } from '../words/format'
import { areAlike, offsetIn } from './geo'
import { sourceName } from './handover'
import { connectedText, dayAt, freeName, headlineOf, heardText, located, moved, openWayOf, qrPath, stayAt, troubleOf, withOpenWay } from './live'
import { choicesOf } from './mapping'
import { nameLiveSources } from './sources'
import type { Part } from './story'
import { trackOf } from './track'

const NOW = Date.parse('2026-03-12T12:00:00Z')
const before = (minutes: number) => new Date(NOW - minutes * 60_000).toISOString()
const position = (minutes: number, town = 'Ghent') => ({ time: before(minutes), lon: 3.72, lat: 51.05, town })

const device = (minutes: number, more: Partial<LiveDevice> = {}): LiveDevice => ({
  id: 'phone', name: 'Phone', app: 'owntracks', feed: 'live.phone', gateway: null, own: true, forwards: false, friends: false, speedUnit: null, mapping: {}, encrypted: false,
  created: '', keyState: 'valid', expires: null, lastMessage: before(minutes), usualSilenceSeconds: null, silent: false, position: position(minutes), battery: null,
  counts: { read: 10, stored: 9, duplicate: 0, superseded: 0, rejected: 1 }, ...more,
})

test('only positions of the last hour say where somebody is now, the latest first', () => {
  const all = [device(59, { id: 'watch' }), device(61, { id: 'old' }), device(1), device(0, { id: 'scale', position: null })]
  expect(located(all, NOW).map((d) => d.id)).toEqual(['phone', 'watch'])
})

test('a late point ends the silence of a device, but only a new one moves it', () => {
  const send = (minutes: number) => moved(device(300, { silent: true }), { type: 'position', device: 'phone', battery: 41.6, ...position(minutes, 'Bruges') }, NOW)
  expect(send(900)).toMatchObject({ silent: false, lastMessage: before(0), position: { town: 'Ghent' }, battery: null })
  expect(send(1)).toMatchObject({ position: { town: 'Bruges' }, battery: { percent: 42 } })
})

test('a stay goes on only near its place, soon after it, and without a way since', () => {
  const stay = { kind: 'stay', to: NOW - 600_000, stay: { lon: 3.72, lat: 51.0505 } } as Part
  expect(stayAt([stay, { kind: 'ahead' } as Part], position(0))).toBe(stay)
  expect(stayAt([stay], { ...position(0), lat: 51.06 })).toBeUndefined()
  expect(stayAt([stay], position(-120))).toBeUndefined()
  expect(stayAt([stay, { kind: 'move' } as Part], position(0))).toBeUndefined()
})

test('today is the day where the phone is', () => {
  expect(['Pacific/Auckland', 'Europe/Brussels'].map((timeZone) => isoOf(dayAt({ ...position(0), timeZone })))).toEqual(['2026-03-13', '2026-03-12'])
})

test('a way that goes on is told from its last silence, which stays a gap', () => {
  const rows = [[61, 50, 'phone'], [100, 51, 'phone'], [105, 60, 'van'], [110, 51.01, 'phone']].map(([minute, lat, source]) => [Number(minute) * 60_000, 3, lat, source])
  const fixes = { columns: ['time', 'lon', 'lat', 'source'], rows } as Day['fixes']
  const parts = ([['stay', 0, 60], ['gap', 60, 111], ['ahead', 111, 1440]] as const).map(([kind, from, to]) => ({ kind, from: from * 60_000, to: to * 60_000 }) as Part)
  const way = openWayOf(fixes, 'phone')
  expect(way?.metres).toBeCloseTo(1112, 0)
  expect(way && withOpenWay(parts, way).map((p) => `${'metres' in p ? 'way' : p.kind} ${p.from / 60_000}`)).toEqual(['stay 0', 'gap 60', 'way 100', 'ahead 111'])
  expect([openWayOf(fixes, 'van'), openWayOf(fixes, 'watch')]).toEqual([undefined, undefined])
})

test('the last message is told as people say it, also if the clock of the browser is behind', () => {
  const all = [device(-3), device(2), device(200, { silent: true }), device(3000, { silent: true }), device(0, { lastMessage: null })]
  expect(all.map((d) => heardText(d, NOW))).toEqual(['just now', '2 minutes ago', 'no data for 3 hours', 'no data for 2 days', 'waiting for the first message'])
})

test.each<[string, Partial<LiveDevice>]>([
  ['probably off', { silent: true, battery: { time: before(600), percent: 6 } }],
  ['may be unable to reach', { silent: true, battery: { time: before(6000), percent: 6 } }],
  ['at least every 2', { silent: true, usualSilenceSeconds: 7200 }],
  ['key expired', { silent: true, keyState: 'expired', expires: before(500) }],
  ['key expires', { expires: before(-500) }],
  ['no key', { silent: true, keyState: 'none' }],
  ['may be unable to reach', { silent: true, keyState: 'none', gateway: 'traccar' }],
  ['were rejected', { counts: { read: 3, stored: 1, duplicate: 0, superseded: 0, rejected: 2 } }],
])('a device in trouble says why: %s', (reason, state) => expect(troubleOf(device(600, state), NOW)).toContain(reason))

test('a low battery, one bad record and a key with weeks to go are no trouble', () => {
  expect(troubleOf(device(1, { battery: { time: before(1), percent: 3 }, expires: before(-30_000) }), NOW)).toBeUndefined()
})

test('neither the phone of somebody else nor a late point says where you are', () => {
  const other = device(0, { own: false, position: position(0, 'Oslo') })
  expect(headlineOf([other, device(1, { position: position(900, 'Bruges') }), device(2)], NOW)).toEqual(['*Your phone* is sending its location', 'Last message 2 minutes ago, from Ghent.'])
  expect(headlineOf([other], NOW)).toEqual(['Track your location with *your phone*', 'Last message just now.'])
})

test('the points of somebody else are no part of your way', () => {
  const day = { fixes: { columns: ['time', 'lon', 'lat', 'source'], rows: [[0, 3, 51, 'live.phone'], [1000, 10, 60, 'live.van']] } } as Day
  expect(trackOf(day, ['live.van'])).toMatchObject({ points: 1, metres: 0, bounds: [3, 51, 3, 51] })
})

test('a device that has sent nothing is waiting, not connected', () => {
  const unheard = device(0, { id: 'new', lastMessage: null })
  expect([[], [unheard], [device(1), unheard, unheard], [unheard, device(1, { gateway: 'new' })]].map(connectedText)).toEqual([
    'No devices connected.', '1 device waiting for the first message.', '1 device connected. 2 devices waiting for the first message.', '2 devices connected.',
  ])
})

test('a new device is offered a name that is free', () => {
  expect([freeName('overland', ['My phone', 'My phone 2']), freeName('webhook', ['My phone'])]).toEqual(['My phone 3', 'Webhook'])
})

test('a live source has the name of its device, even if its id sounds like another source', () => {
  nameLiveSources([{ feed: 'live.photo-bag', name: 'Nora’s bag' }])
  expect(['live.photo-bag', 'live.old-phone'].map(sourceName)).toEqual(['Nora’s bag', 'Old phone'])
})

test('a dot beyond the date line stands beside the middle of the map', () => {
  expect(offsetIn({ lon: 135, lat: 0, zoom: 0 }, [-135, 0])).toEqual([128, 0])
})

test('a map does not move for a few steps, but for a kilometre', () => {
  const view = { lon: 3.72, lat: 51.05, zoom: 14 }
  expect([51.0501, 51.06].map((lat) => areAlike(view, { ...view, lat }))).toEqual([true, false])
})

test('dark modules beside each other become one box', () => expect(qrPath(['110', '001'])).toBe('M0 0h2v1H0zM2 1h1v1H2z'))

test('a field is offered the values of an example, and the list of entries its lists', () => {
  const values = [{ pointer: '/trips/0/points/0/y', value: '51' }, { pointer: '/gps/0', value: '3' }]
  expect(choicesOf('records', values, undefined).map(([pointer]) => pointer)).toEqual(['/trips', '/trips/0/points'])
  expect(choicesOf('lat', values, '/gone').map(([, text]) => text)).toEqual(['/trips/0/points/0/y: 51', '/gps/0: 3', '/gone'])
})

test('a health app is not described as a tracker, even with the route of a workout', () => {
  expect(headlineOf([device(0, { app: 'health-auto-export' })], NOW)).toEqual(['Your *connected devices*', 'Last message just now.'])
  expect(freeName('health-auto-export', [])).toBe('Health Auto Export')
})
