import type { Schemas } from '../schema'
import { getJson } from './http'
import { query } from './lake'
import { viewerZone } from './photos'

export type Attachment = Message['attachments'][number]
export type Message = Schemas['ChatMessage']
export type Conversation = Schemas['Conversation']
export type ConversationDetails = Schemas['ConversationDetails']
export type ConversationPage = Schemas['Conversations']
export type MessagePage = Schemas['ChatMessages']

export interface ConversationFilter {
  q?: string | undefined
  service?: string | undefined
  /** The ID of a person. */
  person?: string | undefined
}

/** Which messages are wanted; the latest if it is empty. At most one field is set. */
export interface Position {
  before?: string
  after?: string
  around?: string
  date?: string
}

const path = (id: string): string => `/api/chats/${encodeURIComponent(id)}`

export const conversations = (filter: ConversationFilter, limit: number, offset: number, signal: AbortSignal) =>
  getJson<ConversationPage>(`/api/chats${query({ ...filter, limit, offset })}`, signal)

export const conversation = (id: string, signal: AbortSignal) => getJson<ConversationDetails>(`${path(id)}${query({ zone: viewerZone() })}`, signal)

export const messages = (id: string, position: Position, limit: number, signal: AbortSignal) =>
  getJson<MessagePage>(`${path(id)}/messages${query({ ...position, limit, zone: position.date && viewerZone() })}`, signal)

/** The conversation of an entry or a search result, and the message's ID in it. */
export const locate = (id: string, signal: AbortSignal) => getJson<Schemas['ChatMessageLocation']>(`/api/chats/messages/${encodeURIComponent(id)}`, signal)
