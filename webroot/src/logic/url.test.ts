import { describe, expect, expectTypeOf, test } from 'vitest'
import type { Words } from '../words'
import { codeIn, formatRoute, type Page, parseRoute, type Route } from './url'

describe('a link contains the whole state', () => {
  const routes: Route[] = [
    { page: 'map' },
    { page: 'map', pin: [-7.9, 46.5] },
    { page: 'documents', options: { year: '0' }, document: { id: 'a.2', page: 3 } },
    { page: 'chats', id: 'a', options: { q: 'A & B', message: 'b', at: 'c' } },
    { page: 'map', view: { lon: 13.4205, lat: 52.4905, zoom: 10.5 }, range: { from: '2020-01-01', to: '2020-02-01' } },
    { page: 'life', range: { from: '2019-06-07', to: '2021-04-03' } },
    { page: 'day', id: '2020-05-01' },
    { page: 'places', id: 'DK.Copenhagen' },
    { page: 'search', find: 'Café & Söhne' },
    { page: 'search', find: 'a?b#c', search: { kind: 'message', from: '2019-01-01', to: '2020-01-01', person: 'A & B', place: 'JP', mode: 'words', sort: 'oldest', parse: 'false' } },
    { page: 'search', search: { like: 'a/b=c', record: 'd+e' } },
    { page: 'day', id: '2019-04-04', entry: 'a/b=c' },
    { page: 'add', id: '0f8a2c1e-77aa' },
    { page: 'status' },
    { page: 'cache' },
    { page: 'cache', why: '/api/tiles/5/16/10.mvt?from=2020-01-01&to=2020-02-01' },
    { page: 'sessions' },
    { page: 'about' },
  ]
  test.each(routes)('there and back: $page', (r) => expect(parseRoute(formatRoute(r))).toEqual(r))
})

describe('broken links', () => {
  test.each(['', '#', '#/', '#/nowhere', '#/day/2020-13-45', '#/day/', '#/life@1,2', '#/life@200,95,3', '#/life?from=2020-02-01&to=2020-01-01', '#/life?from=x&to=y'])('%s is the life', (hash) =>
    expect(parseRoute(hash)).toEqual({ page: 'life' }),
  )
})

test('a code is found in a printed link and nowhere else', () => {
  expect(codeIn('#code=abc-DEF_1')).toBe('abc-DEF_1')
  expect(codeIn('#/map?code=abc')).toBeUndefined()
  expect(codeIn('#/map@13,52,4')).toBeUndefined()
})

test('exactly the pages have names', () => {
  expectTypeOf<keyof Words['pages']>().toEqualTypeOf<Page>()
})
