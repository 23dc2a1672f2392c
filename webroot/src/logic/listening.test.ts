import { expect, it } from 'vitest'
import type { FilterType } from '../api/search'
import type { Entry } from '../api/types'
import { rowsOf } from './entries'
import { playText, scopeOfSearch, sessionText } from './listening'

const MINUTE = 60_000
const play = (minute: number, session: string, artist: string): Entry =>
  ({ id: `${minute}`, kind: 'watch', medium: 'music', start: minute * MINUTE, end: (minute + 4) * MINUTE, title: 'Tune', artist, session, sources: ['spotify'] })
const film: Entry = { id: 'film', kind: 'watch', medium: 'video', start: 6 * MINUTE, title: 'Roma', profile: 'Kids', preview: true, sources: ['netflix'] }

it('gives each session a row, apart from videos', () => {
  const rows = rowsOf([play(0, 'a', 'Nena'), play(4, 'a', 'Nena'), film, play(90, 'b', 'Nena')])
  expect(rows.map((row) => [row.key, row.entries.length])).toEqual([['a', 2], ['watch', 1], ['b', 1]])
})

it('names a session by its length and its most played artists', () => {
  const plays = ['Nena', 'Queen', 'Queen', 'Sade', 'Toto'].map((artist, i) => play(4 * i, 'a', artist))
  expect(sessionText(plays)).toBe('5 plays in 20\u00a0min: Queen, Nena and 2 more')
  expect([playText(film), playText(play(0, 'a', 'Nena'))]).toEqual(['Roma (preview, profile Kids)', 'Nena, Tune'])
})

it('sums up a search only if the sum has the same filters', () => {
  const found = (text: string, ...filters: [FilterType, string][]) => ({ text, filters: filters.map(([type, value]) => ({ type, value, start: 0, end: 0 })) })
  expect(scopeOfSearch(found('', ['kind', 'listening'], ['place', 'Japan'], ['time', '2019-01-01/2019-12-31']), { from: '2019-06-01' }))
    .toEqual({ from: '2019-06-01', to: '2020-01-01', place: 'Japan' })
  expect(scopeOfSearch(found(''), { kind: 'listening' })).toEqual({})
  for (const narrower of [found('queen'), found('', ['person', 'Queen']), found('', ['kind', 'note']), found('', ['place', 'Japan'], ['place', 'Tokyo'])]) {
    expect(scopeOfSearch(narrower, { kind: 'listening' })).toBeUndefined()
  }
})
