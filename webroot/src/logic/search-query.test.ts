import { expect, test } from 'vitest'
import { lifeOf, ROME, UTRECHT } from './lives'
import { chipsOf, corrected, periodLabel, periodOf, requestOf, suggestCountry } from './search-query'
import { withText } from './search-route'
import { formatRoute, parseRoute } from './url'

const route = (query: string) => parseRoute(`#/search?${query}`)

test('the server is asked for a text or a filter, but not for an order alone or for towns', () => {
  expect(['find=a', 'person=Ada', 'to=2020-01-01', 'like=1', 'find=%20', 'sort=newest&mode=words', 'find=a&kind=town'].map((query) => !!requestOf(route(query), 'UTC')))
    .toEqual([true, true, true, true, false, false, false])
})

test('filters are recognised in every mode, unless the URL says otherwise', () => {
  expect(['find=a&mode=words', 'find=a&parse=false'].map((query) => requestOf(route(query), 'UTC')?.parse)).toEqual([true, false])
})

test('typing keeps the filters and ends a list of similar results', () => {
  expect(formatRoute(withText(route('kind=note&like=1&record=2&parse=false'), 'a'))).toBe('#/search?find=a&kind=note&parse=false')
  expect(formatRoute(withText(route('find=a&parse=false'), ''))).toBe('#/search')
})

test('removing a recognised filter cuts its words out of the query', () => {
  const text = '🍜 in Tokyo since 2019'
  const chips = chipsOf({ page: 'search', find: text }, text, [{ type: 'place', value: 'Tokyo', start: 3, end: 11 }, { type: 'time', value: '2019-01-01/..', start: 12, end: 22 }])
  expect(chips.map((chip) => [chip.label, chip.without.find])).toEqual([['Tokyo', '🍜 since 2019'], ['Since 1 January 2019', '🍜 in Tokyo']])
})

test.each([
  ['2019-01-21/2019-01-24', /^Rome \(21\s?–\s?24 January 2019\)$/], ['2019-01-21/2019-01-24,2020-05-01/2020-05-03', /^Rome \(January 2019\); May 2020$/], ['', /^No such trip$/],
])('the chip of the trips "%s" has their names and dates', (value, label) => {
  const life = lifeOf('2019-01-01', [[UTRECHT, 20], [ROME, 3], [UTRECHT, 20]])
  expect(chipsOf(route(''), 'trip:Rome', [{ type: 'trip', value, start: 0, end: 9 }], '', life)[0]?.label).toMatch(label)
})

test.each([
  ['invoice from New Zealand', '#/search?find=invoice&place=NZ'], ['japan hotel', '#/search?find=hotel&place=JP'], ['Japan', undefined], ['hotel -Japan', undefined], ['hotel France', undefined],
])('a visited country in "%s" is offered as a filter', (text, hash) => {
  const offer = suggestCountry({ page: 'search' }, text, ['JP', 'NZ'])
  expect(offer && formatRoute(offer.route)).toBe(hash)
})

test('removing a filter of the URL keeps the others', () => {
  expect(chipsOf(route('kind=message&place=JP&from=2019-01-01&to=2020-01-01'), '', []).map((chip) => [chip.label, formatRoute(chip.without)])).toEqual([
    ['Emails', '#/search?from=2019-01-01&to=2020-01-01&place=JP'], ['Japan', '#/search?kind=message&from=2019-01-01&to=2020-01-01'], ['2019', '#/search?kind=message&place=JP'],
  ])
})

test.each([
  ['2020-02-01', '2020-03-01', 'February 2020'], ['2018-01-01', '2020-01-01', '2018–2019'], ['2020-02-03', '2020-02-04', '3 February 2020'], [undefined, '2020-01-01', 'Until 31 December 2019'],
])('the period from %s to before %s is %s', (from, to, label) => {
  const period = periodOf({ from, to })
  expect(period && periodLabel(period)).toBe(label)
})

test('a correction replaces whole words only', () => {
  expect(corrected('Hotle hotles -spam', [{ word: 'hotle', suggestion: 'hotel' }])).toBe('hotel hotles -spam')
})
