import { expect, test } from 'vitest'
import type { Conversation, Message, MessagePage } from '../api/chats'
import type { Entry } from '../api/types'
import { extended, messageClock, messageDay, needsSender, previewOf, shortened } from './chats'
import { rowsOf, withConversations } from './entries'
import { isoOf } from '../words/format'

const message = (id: string, more: Partial<Message> = {}): Message => ({
  id, kind: 'chat', time: '2020-01-01T23:30:00Z', wallClock: true, sender: 'Ada', senderContact: null, direction: 'in', system: false, text: '', at: null, locationDeleted: false, call: null, seconds: null,
  status: null, forwardedFrom: null, reactions: [], attachments: [], ...more,
})
const page = (ids: string, earlier: boolean, later: boolean): MessagePage => ({ messages: ids.split('').map((id) => message(id)), earlier, later, focus: null })

test('a page at one end drops messages at the other, which can then be loaded again', () => {
  expect(extended(page('cde', true, false), page('ab', false, true), 'earlier', 4)).toEqual(page('abcd', false, true))
  expect(extended(page('abc', false, true), page('de', true, false), 'later', 4)).toEqual(page('bcde', true, false))
  expect(extended(page('ab', false, true), page('bc', true, true), 'later', 4)).toEqual(page('abc', false, true))
})

test('a page without anything new ends the loading', () => expect(extended(page('ab', false, true), page('b', true, true), 'later', 4).later).toBe(false))

test('a time without a zone is shown as it was written', () => {
  expect(isoOf(messageDay(message('a')))).toBe('2020-01-01')
  expect(messageClock(message('a'))).toMatch(/^(23|11):30/)
})

test('senders are named in groups, and where the export does not say who the user is', () => {
  const chat = (title: string): Conversation => ({ id: '1', service: 'whatsapp', title, addresses: [], contact: null, last: message('a') })
  expect(needsSender(message('a'), chat('Ada'))).toBe(false)
  expect(needsSender(message('a'), chat('Family'))).toBe(true)
  expect(needsSender(message('a', { direction: 'out' }), chat('Family'))).toBe(false)
  expect(needsSender(message('a', { direction: null }), chat('Ada'))).toBe(true)
})

test('a message without text is described', () => {
  const omitted = { name: null, type: 'video', bytes: null, file: null }
  const all = [{ kind: 'call', call: 'missed' }, { attachments: [omitted] }, { status: 'unsent' }, {}] satisfies Partial<Message>[]
  expect(all.map((more) => previewOf(message('a', more)))).toEqual(['Missed call', 'Video', 'Unsent', 'No text'])
})

test('only very long texts are shortened, and never within a link or an emoji', () => {
  expect(shortened('a'.repeat(1600))).toHaveLength(1600)
  expect(shortened('a\n'.repeat(100))).toBe(`${'a\n'.repeat(24)}a…`)
  expect(shortened(`${'a'.repeat(1480)} https://example.org/${'b'.repeat(900)}`)).toBe(`${'a'.repeat(1480)}…`)
  expect(shortened(`a${'😀'.repeat(2000)}`)).toBe(`a${'😀'.repeat(749)}…`)
})

test('a day has one row for each conversation, without the locations that were shared in it', () => {
  const entry = (conversation: string, start: number, kind: Entry['kind'] = 'chat'): Entry => ({ id: `${start}`, kind, start, conversation, at: [5, 52], sources: ['sms'] })
  const texts = ['Hi', '', 'Tea?', 'Yes', 'Good'].map((text, i) => ({ ...entry('a', i), text }))
  expect(withConversations(texts)[0]?.chat?.lines.map(({ text }) => text)).toEqual(['Hi', 'Tea?', 'Yes'])
  const listed = withConversations([entry('a', 1), entry('b', 2), entry('a', 3, 'call'), entry('c', 4), entry('a', 5)])
  expect(listed.map(({ id, chat, at }) => [id, chat, at])).toEqual([
    ['1', { messages: 2, calls: 1, last: 5, lines: [] }, undefined], ['2', { messages: 1, calls: 0, last: 2, lines: [] }, undefined], ['4', { messages: 1, calls: 0, last: 4, lines: [] }, undefined],
  ])
  expect(rowsOf(listed)).toHaveLength(3)
})
