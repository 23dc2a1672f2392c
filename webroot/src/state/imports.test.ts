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

test.each(['rcpf', 'crpf', 'cprf', 'cpfr', 'rpcf', 'pcrf', 'rpfc', 'pfcr', 'pfrc'])('an import has its days in the order %s of response, change, progress and finish', async (order) => {
  const days = { from: '2021-03-04', to: '2021-03-05' }
  let respond: (id: string) => void = () => {}
  const started = imports.start(() => new Promise((resolve) => (respond = resolve)))
  for (const step of order) {
    if (step === 'c') imports.receive({ type: 'changed', generation: 1, ...days })
    else if (step === 'p') imports.receive({ type: 'progress', ...({ id: '1', status: 'running', records: 2, read: 2, bytes: 9, totalBytes: 9 } as Progress) })
    else if (step === 'f') imports.receive({ type: 'finished', ledger: { ...ledger('done'), stored: 2, superseded: 0 } })
    else {
      respond('1')
      await started
    }
  }
  imports.receive({ type: 'changed', generation: 2, from: '2015-01-01', to: '2025-01-01' }) // The timeline is derived.
  expect(imports.changed).toEqual(days)
})

test.each([[0, false], [2, true]])('a later change is not that of an import that stored %i records (listed since: %s)', async (stored, isListed) => {
  const done = { ...ledger('done'), stored, superseded: 0 }
  imports.follow('1')
  imports.receive({ type: 'finished', ledger: done })
  if (isListed) await requestList(done)()
  imports.receive({ type: 'changed', generation: 3, from: '2026-01-01', to: '2026-01-02' })
  expect(imports.changed).toBeUndefined()
})

test('the import of a connection is not followed', () => {
  imports.receive({ type: 'progress', ...({ id: '1', status: 'running', connection: '2' } as Progress) })
  expect(imports.running).toEqual([])
  imports.receive({ type: 'finished', ledger: { ...ledger('done'), connection: '2' } })
  expect(imports.list).toEqual([])
})
