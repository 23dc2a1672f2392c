import { beforeEach, expect, test, vi } from 'vitest'
import type { ImportList, ImportStatus, Ledger, Progress } from '../api/types'
import { statusOf } from '../logic/handover'

const pending = vi.hoisted((): ((list: ImportList) => void)[] => [])
vi.mock('../api/lake', () => ({ imports: () => new Promise((respond) => pending.push(respond)) }))

const HANDED = [{ name: 'History.json', bytes: 200 }]
const ledger = (status: ImportStatus) => ({ id: '1', status }) as Ledger

let imports: (typeof import('./imports.svelte'))['imports']
beforeEach(async () => {
  vi.resetModules()
  imports = (await import('./imports.svelte')).imports
})

/** Requests the list, and returns a function that delivers the response. */
function requestList(...ledgers: Ledger[]): () => Promise<void> {
  const loaded = imports.load()
  const respond = pending.pop()
  return () => {
    respond?.({ imports: ledgers, archives: [], originals: { files: 0, bytes: 0, keep: true } })
    return loaded
  }
}

test('a list that was read before an import ended does not restart it', async () => {
  imports.follow('1', HANDED)
  const deliver = requestList(ledger('running'))
  imports.receive({ type: 'finished', ledger: ledger('done') })
  await deliver()
  expect(imports.list.map(statusOf)).toEqual(['done'])
})

test('late progress does not restart an import that has ended', async () => {
  await requestList(ledger('done'))()
  imports.receive({ type: 'progress', ...({ id: '1', status: 'running' } as Progress) })
  expect(imports.list.map(statusOf)).toEqual(['done'])
})

test('a list that was read before an import began does not remove it', async () => {
  const deliver = requestList()
  imports.follow('1', HANDED)
  await deliver()
  expect(imports.list.map((entry) => entry.handed)).toEqual([HANDED])
})

test('an earlier list does not replace a later one', async () => {
  const deliver = requestList(ledger('done'))
  await requestList(ledger('undone'))()
  await deliver()
  expect(imports.list.map(statusOf)).toEqual(['undone'])
})

test('a list that is requested afterwards changes or removes an import that has ended', async () => {
  imports.receive({ type: 'finished', ledger: ledger('done') })
  await requestList(ledger('undone'))()
  expect(imports.list.map(statusOf)).toEqual(['undone'])
  await requestList()()
  expect(imports.list).toEqual([])
})
