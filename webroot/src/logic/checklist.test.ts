import { expect, test } from 'vitest'
import { flattenChecklists, splitChecklists } from './checklist'

test('consecutive items are one list, and the text around them keeps its lines', () => {
  expect(splitChecklists('To buy\n\nsoon\n[x] milk\r\n  - [ ] <b>tea</b>\n[ ]\nThanks')).toEqual([
    'To buy\n\nsoon',
    [{ text: 'milk', isDone: true }, { text: '<b>tea</b>', isDone: false }, { text: '', isDone: false }],
    'Thanks',
  ])
})

test('one line has the items without their boxes', () => expect(flattenChecklists('Buy\n[x] milk\n[ ] tea')).toBe('Buy milk, tea'))

test('brackets elsewhere stay text', () => {
  for (const text of ['row[x] = 1', '[x](https://example.org)', '[1] Footnote']) expect(splitChecklists(text)).toEqual([text])
})
