import type { Conversation, Message } from '../api/chats'
import type { Hit } from '../api/search'
import type { Correction } from '../api/types'
import { w } from '../words'
import { dayOf, longDay } from '../words/format'
import { nameOf } from './entries'
import { kindLabel, mergeRows, type Row } from './search-rows'
import { sourceName } from './sources'

/** The person ID of the user. */
export const ME = 'me'

/** The kinds of records that name people, in the order of the chart. */
export const PERSON_KINDS = ['message', 'chat', 'call', 'event', 'media']

/** A contact is an item without a time, which the start of its ID encodes. */
const CONTACT = /^f_{9}[\w-]{22}$/
const SOURCE_AND_NAME = /^([a-z][a-z0-9._-]*):(\S.*)$/

/** The email address or phone number that a text is, as the server writes it. */
export function addressOf(text: string): string | undefined {
  if (/^[^\s<>]+@[^\s<>@]+$/.test(text)) return text.toLowerCase()
  return /^\+?\d{3,}$/.exec(text.replace(/[\p{Z}\p{Pd}\p{Cf}()/.]/gu, ''))?.[0]
}

/** The ID of somebody as a record names them: by a name, by an address, or as "Ada <ada@example.org>". */
export const personId = (source: string, written: string): string => addressOf(/<([^<>]*)>$/.exec(written)?.[1] ?? written) ?? `${source}:${nameOf(written)}`

/** A person ID without its source. */
export const withoutSource = (id: string): string => SOURCE_AND_NAME.exec(id)?.[2] ?? id

export const aliasSourceName = (source: string): string => w.people.sources[source] ?? sourceName(source)

export const isContactId = (id: string): boolean => CONTACT.test(id)

/** An alias for display, such as "Ada (WhatsApp)". */
export function aliasText(id: string): string {
  const [, source, name] = SOURCE_AND_NAME.exec(id) ?? []
  return source ? `${name} (${aliasSourceName(source)})` : id
}

/** A person's name, or else their address or number. */
export const displayName = ({ id, name }: { id: string; name: string }, address?: string): string => name || address || (isContactId(id) ? w.people.unnamed : withoutSource(id))

export const linkEdit = (person: string, other: string, isSame: boolean): Correction => ({ kind: isSame ? 'link-person' : 'unlink-person', person, other })

/** The other person in a chat of two. Without an address, such a chat is known by having a sender's name as its title. */
export function partnerOf({ contact, addresses, service, title }: Omit<Conversation, 'id' | 'last'>, messages: Pick<Message, 'sender' | 'system'>[]): string | undefined {
  if (contact || addresses.length > 1) return contact?.id
  const name = addresses[0] ?? messages.find(({ sender, system }) => !system && sender === title)?.sender
  return name ? personId(service, name) : undefined
}

/**
 * One row for each record, except that a day's photos share one, and so do a day's messages of each chat.
 * @param hasMore whether the last day may be incomplete, which then waits for the next page
 */
export function recordRows(hits: Hit[], hasMore: boolean): Row[] {
  const groups = new Map<string, { hit: Hit; size: number }>()
  const cut = hasMore ? hits.findIndex(({ date }) => date && date === hits.at(-1)?.date) : 0
  for (const hit of cut > 0 ? hits.slice(0, cut) : hits) {
    const key = hit.kind === 'chat' ? `${hit.date} ${hit.source} ${hit.title}` : (hit.kind === 'media' && hit.date) || hit.id
    const known = groups.get(key)
    if (known) known.size++
    else groups.set(key, { hit, size: 1 })
  }
  return [...groups].flatMap(([key, { hit, size }]) => mergeRows([], [hit]).map((row) => {
    const what = size > 1 ? w.people.counts[hit.kind]?.(size) : kindLabel(hit.kind)
    const origin = { chat: sourceName(hit.source), message: nameOf(hit.person ?? ''), media: hit.town }[hit.kind]
    const detail = [hit.date ? longDay(dayOf(hit.date)) : w.mail.noDate, what, origin, hit.cancelled && w.people.cancelled]
    return { ...row, key, reason: undefined, detail: detail.filter(Boolean).join(' · ') }
  }))
}
