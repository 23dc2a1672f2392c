import { beforeEach, expect, test, vi } from 'vitest'
import { DraftStorage } from '../api/draft-storage'

function createStorage() {
  const items = new Map<string, string>()
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
    key: (index: number) => [...items.keys()][index] ?? null,
    get length() {
      return items.size
    },
  }
}

vi.stubGlobal('localStorage', createStorage())
vi.stubGlobal('sessionStorage', createStorage())
vi.mock('./lake.svelte', () => ({ lake: { status: 'ready', refresh: () => undefined } }))
const { draftStorage, EditConflict } = await import('../api/http')
const { FormDraft } = await import('./form-draft.svelte')

const SHOWN = { name: 'Old', category: 'cafe' }

beforeEach(() => draftStorage.clear())

test('an edit of another field elsewhere is kept without a question', async () => {
  const draft = new FormDraft('merged', () => SHOWN)
  const sent: object[] = []
  draft.values.name = 'Mine'
  const send = () => (sent.push({ ...draft.values }) === 1 ? Promise.reject(new EditConflict({ name: 'Old', category: 'bar' })) : Promise.resolve())
  expect(await draft.save(send)).toBe(true)
  expect(sent.at(-1)).toEqual({ name: 'Mine', category: 'bar' })
})

test('a key never goes to an address that was saved elsewhere', async () => {
  const draft = new FormDraft('whole', () => ({ url: 'mine' }), { isWhole: true })
  const sent: string[] = []
  const send = () => (sent.push(draft.values.url) === 1 ? Promise.reject(new EditConflict({ url: 'theirs' })) : Promise.resolve())
  expect(await draft.save(send)).toBe(false)
  draft.keepMine()
  expect(draft.seen.url).toBe('theirs')
  expect(await draft.save(send)).toBe(true)
  expect(sent).toEqual(['mine', 'mine'])
})

test('a save whose response was lost is no conflict, also after a reload and more typing', async () => {
  const first = new FormDraft('lost', () => SHOWN)
  first.values.name = 'Lost'
  expect(await first.save(() => Promise.reject(new Error('Offline')))).toBe(false)

  const draft = new FormDraft('lost', () => SHOWN)
  draft.values.name += ' and found'
  const send = () => (draft.seen.name === 'Lost' ? Promise.resolve() : Promise.reject(new EditConflict({ name: 'Lost' })))
  expect(await draft.save(send)).toBe(true)
})

test('what is typed during a save stays as a draft', async () => {
  const draft = new FormDraft('typing', () => SHOWN)
  draft.values.name = 'Sent'
  expect(await draft.save(() => Promise.resolve((draft.values.name = 'Sent and more')))).toBe(false)
  expect([draft.values.name, draft.seen.name]).toEqual(['Sent and more', 'Sent'])
})

test('the saved version replaces the input', async () => {
  const draft = new FormDraft('taken', () => SHOWN)
  draft.values.name = 'Mine'
  await draft.save(() => Promise.reject(new EditConflict({ name: 'Theirs' })))
  draft.takeTheirs()
  expect([draft.values.name, draftStorage.read('taken')]).toEqual(['Theirs', undefined])
})

test('tabs keep their own drafts, and accounts never see each other’s', () => {
  const browser = createStorage()
  const openTab = (account: number) => new DraftStorage(createStorage(), browser, account)
  const [first, second] = [openTab(1), openTab(1)]
  first.write('note', { id: 'a' })
  second.write('note', { id: 'b' })
  expect([first.read('note'), second.read('note')]).toEqual([{ id: 'a' }, { id: 'b' }])
  second.remove('note', 'b')
  expect([openTab(1).read('note'), openTab(11).read('note')]).toEqual([{ id: 'a' }, undefined])
  openTab(11).clear(11)
  expect(openTab(1).read('note')).toBeUndefined()
})
