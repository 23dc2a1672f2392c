import { getJson, send } from './http'

/** Either part may be empty. */
export interface Mailbox {
  name: string
  address: string
}

interface Summary {
  id: string
  time: string | null
  subject: string
  snippet: string
  labels: string[]
  /** Without those that Gmail adds. */
  ownLabels: string[]
  hasAttachments: boolean
}

/** A thread. ID, time, snippet and labels are those of its newest email that matches the filter. */
export interface ThreadRow extends Summary {
  count: number
  senders: Mailbox[]
}

export interface ThreadPage {
  threads: ThreadRow[]
  next: string | null
  indexing: boolean
}

export interface ThreadFilter {
  label?: string | undefined
  /** An address or the ID of a contact. */
  person?: string | undefined
  from?: string | undefined
  to?: string | undefined
  /** Leaves out spam and trash, unless that is the label. */
  junk?: 'false'
}

export type LabelRole = 'inbox' | 'starred' | 'important' | 'sent' | 'drafts' | 'chat' | 'spam' | 'trash' | 'state' | 'category' | 'own'

export interface LabelCount {
  label: string
  role: LabelRole
  emails: number
}

export interface Labels {
  counts: LabelCount[]
  indexing: boolean
}

export interface Correspondents {
  correspondents: (Mailbox & { emails: number })[]
  indexing: boolean
}

export interface Email extends Summary {
  from: Mailbox[]
  to: Mailbox[]
  cc: Mailbox[]
  bcc: Mailbox[]
}

/** Up to 100 emails of a thread. `earlier` and `later` are emails on the adjacent pages. */
export interface Thread {
  id: string
  count: number
  messages: Email[]
  earlier: string | null
  later: string | null
  indexing: boolean
}

export interface Attachment {
  /** Null if the original is unavailable. */
  part: number | null
  name: string
  type: string
  bytes: number
  image: boolean
  inline: boolean
}

export interface Notice {
  code: string
  detail: string
}

export interface Content {
  id: string
  text: string
  html: string | null
  blockedImages: number
  /** How many images can be loaded on request. */
  remoteImages: number
  attachments: Attachment[]
  notices: Notice[]
  unavailable: Notice | null
}

export interface ContactRow {
  id: string
  name: string
  addresses: string[]
}

export interface Appointment {
  id: string
  time: string | null
  title: string
  allDay: boolean
  floating: boolean
  repeats: boolean
  cancelled: boolean
}

/** A contact, or without an ID an address that no contact has. */
export interface Person {
  id: string | null
  name: string
  addresses: string[]
  cards: { id: string; name: string; text: string; earlierText: string; links: { url: string }[]; source: string }[]
  appointments: Appointment[]
  moreAppointments: boolean
}

const query = (values: Record<string, string | number | undefined>): URLSearchParams =>
  new URLSearchParams(Object.entries(values).flatMap(([name, value]) => (value ? [[name, String(value)]] : [])))

const messagePath = (id: string): string => `/api/mail/messages/${encodeURIComponent(id)}`

export const threads = (filter: ThreadFilter, limit: number, after: string | undefined, signal: AbortSignal) =>
  getJson<ThreadPage>(`/api/mail/threads?${query({ ...filter, limit, after })}`, signal)

export const labels = (signal: AbortSignal) => getJson<Labels>('/api/mail/labels', signal)

export const correspondents = (limit: number, signal: AbortSignal) => getJson<Correspondents>(`/api/mail/correspondents?${query({ limit })}`, signal)

export const thread = (id: string, signal: AbortSignal) => getJson<Thread>(`/api/mail/threads/${encodeURIComponent(id)}`, signal)

/** @param images whether the HTML has the addresses of its remote images */
export const content = (id: string, images: boolean, signal: AbortSignal) => getJson<Content>(`${messagePath(id)}${images ? '?images=true' : ''}`, signal)

/** An attachment, or without a part the whole email. */
export async function file(id: string, part: number | null, signal?: AbortSignal): Promise<Blob> {
  const response = await send(`${messagePath(id)}/${part === null ? 'original' : `parts/${part}`}`, signal && { signal })
  return response.blob()
}

export const people = (q: string, limit: number, offset: number, signal: AbortSignal) =>
  getJson<{ people: ContactRow[]; total: number }>(`/api/people?${query({ q, limit, offset })}`, signal)

/** @param id an address or the ID of a contact */
export const person = (id: string, limit: number, offset: number, signal: AbortSignal) =>
  getJson<Person>(`/api/people/${encodeURIComponent(id)}?${query({ limit, offset })}`, signal)
