import { expect, test } from 'vitest'
import type { Archive, Ledger } from '../api/types'
import { importRows, partsText, ranges } from './archives'

const archive = (more: Partial<Archive>): Archive => ({ name: 'takeout-20260619T050700Z', created: '2026-06-19T05:07:00Z', parts: [1], missing: [], imports: ['a'], ...more })
const ledger = (id: string) => ({ ledger: { id, files: [{ path: `${id}.gpx` }] } as Ledger, earlier: [] })

test('parts that several imports brought are one row', () => {
  const rows = importRows([ledger('c'), ledger('b'), ledger('a')], [archive({ imports: ['a', 'c'] })])
  expect(rows.map((r) => [r.title, ...r.imports.map((f) => f.ledger.id)])).toEqual([['Google Takeout from 19 June 2026', 'c', 'a'], ['b.gpx', 'b']])
})

test('missing parts are named, and the last one is nobody’s knowledge', () => {
  expect(partsText(archive({ parts: [1, 3], missing: [2] }))).toBe('Part 2 is missing. Download it from the same Google Takeout page.')
  expect(partsText(archive({ parts: [3], missing: [1, 2] }))).toBe('Parts 1 to 2 are missing. Download them from the same Google Takeout page.')
  expect(partsText(archive({ parts: [1, 2, 3] }))).toBe('Parts 1 to 3 imported. Check the Google Takeout download page for further parts.')
})

test('numbers in a row are a range', () => expect(ranges([1, 2, 3, 5, 7, 8])).toBe('1 to 3, 5, 7 to 8'))
