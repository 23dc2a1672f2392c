import type { Attachment, Conversation, Message, MessagePage } from '../api/chats'
import type { Photo } from '../api/photos'
import { w } from '../words'
import { clock, dayOf, type DayNumber, duration, today, words } from '../words/format'
import type { Route } from './url'

/** The route that opens an entry or a search result in its conversation. */
export const messageRoute = (id: string): Route => ({ page: 'chats', options: { entry: id } })

export const conversationName = ({ title, contact, addresses }: Conversation): string => contact?.name || title || addresses.join(', ') || w.entries.untitled.chat

export const messageDay = ({ time, wallClock }: Message): DayNumber => (wallClock ? dayOf(time) : today(Date.parse(time)))

export const messageClock = ({ time, wallClock }: Message): string => clock(time, wallClock ? 'UTC' : undefined)

export const senderName = ({ sender, senderContact }: Message): string => senderContact?.name || sender || ''

/** Such as "12 messages, 1 call". */
export const countsText = ({ messages, calls }: { messages: number; calls: number }): string =>
  [messages && w.chats.messages(messages), calls && w.entries.many.call(calls)].filter(Boolean).join(', ')

export const callText = ({ call, seconds }: Message): string => [w.chats.calls[call ?? ''] ?? w.entries.untitled.call, seconds && duration(seconds)].filter(Boolean).join(', ')

export const statusText = ({ status }: Message): string => (status ? (w.chats.statuses[status] ?? words(status)) : '')

export function attachmentKind({ type, file }: Attachment): keyof typeof w.chats.attachments {
  const [kind] = (type === 'sticker' ? type : (file?.type ?? type ?? '')).split('/')
  return kind === 'image' || kind === 'video' || kind === 'audio' || kind === 'sticker' ? kind : 'file'
}

/** An attached picture or video as the viewer takes it. */
export function photoOfAttachment({ name, bytes, file }: Attachment): Photo | undefined {
  if (!file || file.type.startsWith('audio/')) return undefined
  const { id, type, width, height } = file
  return { id, title: name ?? '', file: { id, type, bytes: bytes ?? 0, ...(width && height && { width, height }) } }
}

/** A message in one line, for the list of conversations. */
export function previewOf(message: Message): string {
  if (message.kind === 'call') return callText(message)
  const [attachment] = message.attachments
  if (message.at) return w.chats.location
  if (message.locationDeleted && !message.text) return w.chats.locationDeleted
  return message.text.slice(0, 200) || (attachment ? w.chats.attachments[attachmentKind(attachment)] : statusText(message) || w.chats.noText)
}

/** Whether a sender needs to be named: not the user, and not the person after whom a chat of two is named. */
export function needsSender(message: Message, conversation: Conversation): boolean {
  const name = senderName(message)
  if (!name || message.system || message.direction === 'out') return false
  return !message.direction || ![conversation.title, conversationName(conversation), ...(conversation.addresses.length === 1 ? conversation.addresses : [])].includes(name)
}

/** Whether a message follows one from the same sender on the same day. */
export const continues = (message: Message, before: Message | undefined): boolean =>
  !!before && !before.system && !message.system && before.sender === message.sender && before.direction === message.direction && messageDay(before) === messageDay(message)

const MOST_CHARACTERS = 1500
const MOST_LINES = 25

/** The start of a very long text, or the whole of any other. It never ends within a link or a character. */
export function shortened(text: string): string {
  const start = text.slice(0, MOST_CHARACTERS).split('\n', MOST_LINES).join('\n')
  return start.length < text.length * 0.8 ? `${start.replace(/https?:\/\/\S*$|[\ud800-\udbff]$/, '').trimEnd()}…` : text
}

/** Adds a page at one end, and drops from the other what exceeds `most` messages. */
export function extended(shown: MessagePage, page: MessagePage, end: 'earlier' | 'later', most: number): MessagePage {
  const known = new Set(shown.messages.map(({ id }) => id))
  const added = page.messages.filter(({ id }) => !known.has(id))
  const isFull = known.size + added.length > most
  const goesOn = page[end] && added.length > 0
  return end === 'earlier'
    ? { ...shown, messages: [...added, ...shown.messages].slice(0, most), earlier: goesOn, later: shown.later || isFull }
    : { ...shown, messages: [...shown.messages, ...added].slice(-most), earlier: shown.earlier || isFull, later: goesOn }
}
