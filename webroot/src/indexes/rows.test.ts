import { expect, test } from 'vitest'
import catalogue from '../../../modules/indexes/src/main/resources/datapunk/lake/indexes/catalogue/indexes.txt?raw'
import type { Index } from '../api/indexes'
import { de } from '../words/de'
import { actionsFor, arrange } from './rows'

const index = (name: string, more: Partial<Index> = {}): Index => ({
  name, table: 'item', type: 'btree', role: 'required', purpose: 'Finds items.', definition: '', status: 'valid', bytes: 0, scans: 0, bloat: 0, backlog: 0, ...more,
})

test('only indexes that the lake does not need can be dropped', () => {
  expect(actionsFor(index('a'))).toEqual(['rebuild'])
  expect(actionsFor(index('a', { role: 'custom' }))).toEqual(['rebuild', 'drop'])
  expect(actionsFor(index('a', { role: 'optional', status: 'available' }))).toEqual(['add'])
  expect(actionsFor(index('a', { role: 'custom', status: 'leftover' }))).toEqual(['drop'])
  expect(actionsFor(index('provenance', { type: 'bitmap' }))).toEqual([])
})

test('the list is filtered by all words and ordered', () => {
  const all = [index('small', { bytes: 1, scans: 9 }), index('large', { bytes: 9, type: 'gist' }), index('offered', { status: 'available', scans: null })]
  const names = (...[filter, order]: [string, 'bytes' | 'scans' | 'name']) => arrange(all, filter, order, (one) => one.purpose).map((one) => one.name)
  expect(names('', 'bytes')).toEqual(['offered', 'large', 'small'])
  expect(names('', 'scans')).toEqual(['offered', 'small', 'large'])
  expect(names('', 'name')).toEqual(['large', 'offered', 'small'])
  expect(names(' GiST finds', 'name')).toEqual(['large'])
})

test('every index has a German purpose', () => {
  const names = [...(catalogue.match(/^\w+(?= \|)/gm) ?? []), 'map', 'provenance', 'text', 'vector']
  expect(Object.keys(de.settings.indexes.purposes).sort()).toEqual(names.sort())
})
