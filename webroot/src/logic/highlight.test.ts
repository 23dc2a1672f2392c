import { expect, test } from 'vitest'
import type { Span } from '../api/search'
import { emphasise, type Highlighted, nearFirstSpan, piecesOf } from './highlight'

const shown = (value: Highlighted) => piecesOf(value).map((piece) => (piece.marked ? `[${piece.text}]` : piece.text)).join('')

test.each<[string, Span[], string]>([
  ['hotel booking', [[6, 13]], 'hotel [booking]'],
  ['hotel booking', [[6, 13], [0, 5]], '[hotel] [booking]'],
  ['abcdef', [[0, 4], [2, 5], [1, 2]], '[abcd][e]f'],
  ['abc', [[2, 9], [12, 14], [1, 1]], 'ab[c]'],
  ['🍜 <b>*ramen*</b>', [[7, 12]], '🍜 <b>*[ramen]*</b>'],
  ['', [], ''],
])('%s with %j', (text, spans, expected) => expect(shown({ text, spans })).toBe(expected))

test('a term is emphasised as it is written', () => {
  expect([emphasise('In Bel*Air', 'Bel*Air'), emphasise('In In', 'In'), emphasise('At sea', 'Rome')].map(shown)).toEqual(['In [Bel*Air]', 'In [In]', 'At sea'])
})

test('a late match moves to the front, at a word boundary if there is one', () => {
  expect(shown(nearFirstSpan({ text: 'one two three four five', spans: [[14, 18]] }, 8))).toBe('…three [four] five')
  expect(shown(nearFirstSpan({ text: '今日は東京でラーメン', spans: [[6, 10]] }, 2))).toBe('…[ラーメン]')
  expect(shown(nearFirstSpan({ text: 'one two three', spans: [[4, 7]] }, 8))).toBe('one [two] three')
  expect(shown(nearFirstSpan({ text: 'one two three', spans: [] }, 2))).toBe('one two three')
})
