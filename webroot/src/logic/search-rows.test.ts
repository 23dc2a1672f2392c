import { expect, test } from 'vitest'
import type { Hit } from '../api/search'
import { unmarked } from './highlight'
import { lifeOf, ROME, UTRECHT } from './lives'
import { groupRows, mergeRows, type Row } from './search-rows'

const hit = (id: string, part: Partial<Hit> = {}): Hit =>
  ({ id, kind: 'message', source: 'mail', time: '2019-04-04T10:00:00Z', date: '2019-04-04', title: id, snippet: '', title_highlights: [], highlights: [], match: 'words', ...part })
const local = (kind: string, id: string): Row => ({ key: `${kind}:${id}`, kind, title: unmarked(id), detail: '', to: { page: 'places' } })
const rowsOf = (...hits: Hit[]) => mergeRows([], hits)

test('a result opens its entry, day, place or trip, and otherwise its details', () => {
  expect(rowsOf(
    hit('comment', { source: 'youtube' }), hit('stay', { kind: 'stay' }), hit('day note', { kind: 'note', source: 'lake' }), hit('place note', { kind: 'note', source: 'lake', place_id: '7' }),
    hit('trip', { kind: 'trip', source: 'lake' }), hit('undated', { kind: 'note', date: null }),
  ).map((row) => row.to)).toEqual([
    { page: 'day', id: '2019-04-04', entry: 'comment' }, { page: 'day', id: '2019-04-04' }, { page: 'day', id: '2019-04-04' }, { page: 'place', id: '7' },
    { page: 'trip', id: '2019-04-04' }, undefined,
  ])
})

test('an email and a contact open their own pages, and an email links to its day too', () => {
  expect(rowsOf(hit('a'), hit('b', { kind: 'contact' })).map((row) => [row.to, row.day])).toEqual([
    [{ page: 'mail', id: 'a' }, { page: 'day', id: '2019-04-04', entry: 'a' }], [{ page: 'people', id: 'b' }, undefined],
  ])
})

test('a note on the first day of a trip opens its details, because it may belong to either', () => {
  const life = lifeOf('2019-04-01', [[UTRECHT, 3], [ROME, 2], [UTRECHT, 3]])
  const notes = ['2019-04-04', '2019-04-05'].map((date) => hit(date, { kind: 'note', source: 'lake', date }))
  expect(mergeRows([], notes, life).map((row) => row.to)).toEqual([undefined, { page: 'day', id: '2019-04-05' }])
})

test('the same page visit from two sources is one row, but two photos of one name are not', () => {
  const rows = rowsOf(
    hit('a', { kind: 'web_visit', title: 'Ramen', snippet: 'ramen.example' }), hit('b', { kind: 'media', title: 'IMG_1.jpg' }), hit('c', { kind: 'web_visit', title: 'Ramen' }),
    hit('d', { kind: 'media', title: 'IMG_1.jpg', snippet: 'Sunset' }), hit('e', { kind: 'web_visit', title: 'Ramen', date: '2019-04-05' }),
  )
  expect(rows.map((row) => [row.id, row.records])).toEqual([['a', 2], ['b', undefined], ['d', undefined], ['e', undefined]])
})

test('different emails of a thread, untitled photos and namesakes stay apart', () => {
  const twice = (part: Partial<Hit>) => [hit('a', part), hit('b', part)]
  expect(rowsOf(hit('a', { title: 'Re: Spring', snippet: 'Yes' }), hit('b', { title: 'Re: Spring', snippet: 'No' }))).toHaveLength(2)
  expect(rowsOf(...twice({ kind: 'media', title: '' })).map((row) => row.title.text)).toEqual(['Photo', 'Photo'])
  expect(rowsOf(...twice({ kind: 'contact', title: 'Ada', date: null }))).toHaveLength(2)
})

test('a place or trip that both sides found is listed and counted once', () => {
  const rows = mergeRows([local('place', '7'), local('trip', '2019-04-04')], [
    hit('p7', { kind: 'place', source: 'lake', place_id: '7' }), hit('p8', { kind: 'place', source: 'lake', place_id: '8' }), hit('t', { kind: 'trip', source: 'lake' }),
  ])
  expect(groupRows(rows, { place: 2, trip: 1 }).map((group) => [group.kind, group.count, group.rows.map((row) => row.title.text)])).toEqual([['place', 2, ['7', 'p8']], ['trip', 1, ['2019-04-04']]])
})

test('groups follow their best result, and kinds without a loaded one come last', () => {
  const groups = groupRows(mergeRows([local('town', 'Kyoto')], [hit('n', { kind: 'note' }), hit('m')]), { media: 600, message: 14, note: 1, task: 0 })
  expect(groups.map((group) => [group.kind, group.count])).toEqual([['town', 1], ['note', 1], ['message', 14], ['media', 600]])
})

test('a preview skips repeated texts, and imported visits come last', () => {
  const daily = [1, 2, 3, 4, 5].map((day) => hit(`song ${day}`, { kind: 'watch', title: 'Song', date: `2019-04-0${day}` }))
  const groups = groupRows(rowsOf(hit('visit', { kind: 'stay' }), ...daily, hit('film', { kind: 'watch' })), {})
  expect(groups.map((group) => [group.count, group.rows.map((row) => row.id)])).toEqual([[6, ['song 1', 'film']], [1, ['visit']]])
})

test('a row says why it was found unless its snippet shows that', () => {
  expect(rowsOf(
    hit('a', { match: 'meaning' }), hit('b', { title_highlights: [[0, 1]] }), hit('c', { snippet: 'c', highlights: [[0, 1]] }), hit('d'), hit('e', { match: 'filter' }),
  ).map((row) => row.reason?.text)).toEqual(['Similar meaning', 'Title matches', undefined, 'Details match', 'Matches the filters'])
})
