import type { Schemas } from '../schema'
import { loadFile } from './download'
import { getJson } from './http'

export type Mailbox = Schemas['Mailbox']
export type ThreadRow = Schemas['MailThreadRow']
export type ThreadPage = Schemas['MailThreads']
export type LabelRole = LabelCount['role']
export type LabelCount = Labels['counts'][number]
export type Labels = Schemas['MailLabels']
export type Email = Schemas['MailHeaders']
export type Thread = Schemas['MailThread']
export type Content = Schemas['MailContent']

export interface ThreadFilter {
  label?: string | undefined
  /** The ID of a person. */
  person?: string | undefined
  from?: string | undefined
  to?: string | undefined
  /** Leaves out spam and trash, unless that is the label. */
  junk?: 'false'
}

const query = (values: Record<string, string | number | undefined>): URLSearchParams =>
  new URLSearchParams(Object.entries(values).flatMap(([name, value]) => (value ? [[name, String(value)]] : [])))

const messagePath = (id: string): string => `/api/mail/messages/${encodeURIComponent(id)}`

export const threads = (filter: ThreadFilter, limit: number, after: string | undefined, signal: AbortSignal) =>
  getJson<ThreadPage>(`/api/mail/threads?${query({ ...filter, limit, after })}`, signal)

export const labels = (signal: AbortSignal) => getJson<Labels>('/api/mail/labels', signal)

export const thread = (id: string, signal: AbortSignal) => getJson<Thread>(`/api/mail/threads/${encodeURIComponent(id)}`, signal)

/** @param images whether the HTML has the addresses of its remote images */
export const content = (id: string, images: boolean, signal: AbortSignal) => getJson<Content>(`${messagePath(id)}${images ? '?images=true' : ''}`, signal)

/** An attachment, or without a part the whole email. */
export async function file(id: string, part: number | null, signal?: AbortSignal): Promise<Blob> {
  return loadFile(`${messagePath(id)}/${part === null ? 'original' : `parts/${part}`}`, signal)
}
