import { expect, test } from 'vitest'
import type { Hit } from '../api/search'
import { tell } from './corrections'
import { aliasText, linkEdit, ME, partnerOf, personId, recordRows } from './people'

test('a person is identified by their address, or else by their name in its source', () => {
  expect(['Ada <Ada@Example.org>', '\u202a+41 79 123‑45‑67\u202c', 'Ada (work)', '42'].map((written) => personId('whatsapp', written)))
    .toEqual(['ada@example.org', '+41791234567', 'whatsapp:Ada (work)', 'whatsapp:42'])
  expect(['whatsapp:Ada: work', 'ada@example.org'].map(aliasText)).toEqual(['Ada: work (WhatsApp)', 'ada@example.org'])
})

test('a group has no partner, even if its notices are sent under its title', () => {
  const chat = { service: 'whatsapp', title: 'Ada', addresses: [], contact: null }
  const messages = [{ sender: 'Hikers', system: true }, { sender: 'Ada', system: false }]
  expect(partnerOf(chat, messages)).toBe('whatsapp:Ada')
  expect(partnerOf({ ...chat, addresses: ['079 123'] }, [])).toBe('079123')
  expect(partnerOf({ ...chat, title: 'Hikers' }, messages)).toBeUndefined()
  expect(partnerOf({ ...chat, addresses: ['123', '456'] }, messages)).toBeUndefined()
})

test('a chat takes one row a day, and an incomplete day waits unless it is the only one', () => {
  const hit = (id: string, kind: string, date: string): Hit => ({ id, kind, date, source: 'sms', time: null, title: 'Ada', snippet: '', title_highlights: [], highlights: [], match: 'filter' })
  const hits = [hit('a', 'chat', '2020-05-02'), hit('b', 'call', '2020-05-02'), hit('c', 'chat', '2020-05-02'), hit('d', 'chat', '2020-05-01')]
  expect(recordRows(hits, false).map(({ detail }) => detail.split(' · ')[1])).toEqual(['2 chat messages', 'Call', 'Chat message'])
  expect(recordRows(hits, true).map(({ id }) => id)).toEqual(['a', 'b'])
  expect(recordRows(hits.slice(0, 3), true)).toHaveLength(2)
})

test('the list of edits names the people of a link', () => {
  expect(tell(linkEdit('123', 'photos:Ada', true), [], String)).toEqual({ text: 'Linked as *one person*:', people: ['123', 'photos:Ada'] })
  expect(tell(linkEdit(ME, 'photos:Ada', false), [], String)).toEqual({ text: 'Marked as *not you*:', people: ['photos:Ada'] })
})
