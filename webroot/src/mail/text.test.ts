import { expect, test } from 'vitest'
import { blocksOf, linksOf } from './text'

test('quotations are separated from the reply and lose one level of marks', () => {
  expect(blocksOf('Ada wrote:\n> Lunch?\n>> Hello\n\n> At one?\n\nYes.\n  Indented')).toEqual([
    { quoted: false, text: 'Ada wrote:' },
    { quoted: true, text: 'Lunch?\n> Hello\n\nAt one?' },
    { quoted: false, text: 'Yes.\n  Indented' },
  ])
})

test('everything after an Outlook separator is a quotation', () => {
  expect(blocksOf('Yes.\r\n-----Original Message-----\r\nFrom: Ada\r\n\r\nLunch?').map((block) => block.quoted)).toEqual([false, true])
})

test('countless quotations lose no text and give a bounded number of blocks', () => {
  const blocks = blocksOf('> q\na\n'.repeat(5000))
  expect(blocks.length).toBeLessThan(502)
  expect(blocks.map((block) => block.text).join('').replace(/[^q]/g, '')).toHaveLength(5000)
})

test('only intact web addresses become links, without the punctuation after them', () => {
  const text = 'See (https://example.org/a), https://example.org/b_(c). javascript:x() https://example.org/?token=•••'
  const pieces = linksOf(text)
  expect(pieces.filter((piece) => piece.link).map((piece) => piece.text)).toEqual(['https://example.org/a', 'https://example.org/b_(c)'])
  expect(pieces.map((piece) => piece.text).join('')).toBe(text)
})
