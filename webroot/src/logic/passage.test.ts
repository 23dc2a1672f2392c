import { expect, test } from 'vitest'
import { findPassage } from './passage'

function cut(text: string, passage: string | undefined): string | undefined {
  const span = findPassage(text, passage)
  return span && text.slice(...span)
}

test('a passage is found across line breaks, quotation marks and divided words', () => {
  expect(cut('Hello,\n\n> Your mem\u2060ber number\n> is 4071. Bye', 'Your member number is 4071.')).toBe('Your mem\u2060ber number\n> is 4071.')
  expect(cut('😀 Total: 20 €. Thanks', 'Total: 20 €.')).toBe('Total: 20 €.')
})

test('a long beginning is enough, but a short one is not', () => {
  const passage = 'Collect the car at the airport <https://cars.example> on Friday.'
  expect(cut('Hi. Collect the car at the airport on Friday.', passage)).toBe('Collect the car at the airport')
  expect(cut('Collect the parcel.', passage)).toBeUndefined()
  expect(cut('Anything', undefined)).toBeUndefined()
  expect(cut('Anything', '…')).toBeUndefined()
})
