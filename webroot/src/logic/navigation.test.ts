import { expect, it } from 'vitest'
import { findSettingsGroup, isWithin, listMainEntries, pickStartPage } from './navigation'
import { parseRoute } from './url'

const list = (features: Record<string, number>, located = false, hasTimeline = false) =>
  listMainEntries({ summary: { features, located }, hasTimeline, hasYears: hasTimeline, hasDevices: false, topics: features['post'] ? ['posts'] : [] }).map(({ routes }) => routes.map((route) => route.id ?? route.page).join())

it('offers only the pages that have data, in at most seven entries', () => {
  expect(list({ heart_rate: 5, message: 0 })).toEqual(['today', 'life', 'vitals'])
  expect(list({ post: 5 })).toEqual(['today', 'life', 'posts'])
  expect(list({ media: 1, battery: 9 }, true)).toEqual(['today', 'life', 'map', 'photos'])
  expect(list({ media: 1, message: 1, call: 1, steps: 1 }, true, true)).toEqual(['today', 'life', 'map', 'places,trips,countries,geofences', 'photos', 'people,mail,chats,family', 'years,memories,vitals,documents'])
})

it.each([
  ['#/settings', 'general'],
  ['#/settings/streets', 'general'],
  ['#/settings/ocr', 'general'],
  ['#/settings/export', 'data'],
  ['#/settings/account', 'account'],
  ['#/devices/phone', 'connections'],
  ['#/status', undefined],
])('finds the settings of %s', (hash, group) => expect(findSettingsGroup(parseRoute(hash))).toBe(group))

it('counts a trip among the trips', () => {
  expect(['#/trip/2020-05-01', '#/places'].map((hash) => isWithin(parseRoute(hash), { page: 'trips' }))).toEqual([true, false])
})

it('starts on Today only with recent data, unless the user has chosen', () => {
  expect([[93, undefined], [92, 50], []].map((lastDays) => pickStartPage(undefined, lastDays, 100))).toEqual(['today', 'life', 'life'])
  expect([pickStartPage('life', [100], 100), pickStartPage('today', [], 100)]).toEqual(['life', 'today'])
})
