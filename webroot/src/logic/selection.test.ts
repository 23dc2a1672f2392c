import { expect, test } from 'vitest'
import type { Row } from './search-rows'
import { isTicked, toSelectionRequest } from './selection'

const row = (key: string, more: Partial<Row> = {}): Row => ({ key, kind: 'message', title: { text: key, spans: [] }, detail: '', to: undefined, itemIds: [key], ...more })
const invoice = row('invoice', { itemIds: ['invoice', 'its copy'] })
const letter = row('letter')
const similar = row('similar', { isInexact: true })
const town = row('town', { itemIds: undefined })
const shown = [invoice, letter, similar, town]
const search = { q: 'hotel', zone: 'UTC', parse: true, kind: '', sort: 'newest' } as const
const toggle = (...rows: Row[]) => new Map(rows.map((one) => [one.key, one]))

test('selecting all ticks neither an inexact match nor a derived row', () => {
  expect(shown.filter((one) => isTicked(one, { isAll: true, toggled: toggle() }))).toEqual([invoice, letter])
})

test('a row stands for all its records, also after it has left the page', () => {
  expect(toSelectionRequest({ isAll: false, toggled: toggle(invoice, similar) }, [letter], search)).toEqual({ ids: ['invoice', 'its copy', 'similar'] })
})

test('all results are the search without the rows that lost their tick', () => {
  expect(toSelectionRequest({ isAll: true, toggled: toggle(letter, similar) }, shown, search)).toEqual({
    search: { q: 'hotel', zone: 'UTC', parse: true },
    ids: ['similar', 'invoice', 'its copy'],
    except: ['letter'],
  })
})
