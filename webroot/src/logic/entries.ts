import type { Entry } from '../api/types'
import type { Part } from './story'

/** Groups of entries that are told alike. */
export type Family = 'photo' | 'mail' | 'chat' | 'call' | 'post' | 'note' | 'event' | 'task' | 'workout' | 'sleep' | 'watch' | 'web' | 'purchase' | 'payment' | 'booking' | 'install' | 'measure' | 'place'

const FAMILIES: Record<string, Family> = {
  media: 'photo', message: 'mail', chat: 'chat', call: 'call', post: 'post', note: 'note', event: 'event', task: 'task', workout: 'workout', sleep: 'sleep', watch: 'watch',
  web_visit: 'web', search: 'web', app_use: 'web', purchase: 'purchase', payment: 'payment', booking: 'booking', install: 'install', measure: 'measure',
}

/** An entry of a day's list. With `chat`, it is the first of its conversation on that day, and stands for them all. */
export interface ListedEntry extends Entry {
  chat?: {
    messages: number
    calls: number
    last: number
    /** Its first few messages with a text. */
    lines: Entry[]
    /** The sender after whom the conversation is named, which a group does not have. */
    partner?: string
  }
}

const FIRST_LINES = 3

/** Merges each conversation into one entry. It has no position, because a shared location may be anybody's. */
export function withConversations(entries: Entry[]): ListedEntry[] {
  const totals = new Map<string, NonNullable<ListedEntry['chat']>>()
  return entries.flatMap((entry) => {
    if (!entry.conversation) return [entry]
    const known = totals.get(entry.conversation)
    const chat: NonNullable<ListedEntry['chat']> = known ?? { messages: 0, calls: 0, last: entry.start, lines: [] }
    if (entry.kind === 'chat' && entry.text && chat.lines.length < FIRST_LINES) chat.lines.push(entry)
    chat[entry.kind === 'call' ? 'calls' : 'messages']++
    chat.last = Math.max(chat.last, entry.start)
    if (entry.person && nameOf(entry.person) === entry.title) chat.partner = entry.person
    totals.set(entry.conversation, chat)
    if (known) return []
    const first: ListedEntry = { ...entry, chat }
    delete first.at
    return [first]
  })
}

/** What stands in one row: one entry, or many of a family. */
export interface Row {
  /** Its listening session, or else its family. */
  key: string
  family: Family
  at: number
  entries: ListedEntry[]
}

/** So many of a family stand by themselves; more are folded. Photos are never told one by one, and conversations always. */
const FEW = 2

/** A day with at most this many rows has room for the subjects of its emails. */
const FEW_ROWS = 12
/** So many subjects need no heading. */
const FEW_MAILS = 8

/** So many payments show their amounts without being unfolded. */
const FEW_PAYMENTS = 8

/** Whether a day, given as the entries of each of its parts, has few rows. */
export const isRoomy = (parts: Entry[][]): boolean => parts.reduce((rows, entries) => rows + 1 + rowsOf(entries).length, 0) <= FEW_ROWS

/** Whether records of a kind are shown on their day. */
export const isEntryKind = (kind: string): boolean => kind in FAMILIES

/** Few places are entries, so they are not among the kinds that are counted as such. */
export const familyOf = (entry: Entry): Family => (entry.kind === 'place' ? 'place' : (FAMILIES[entry.kind] ?? 'web'))

/** How many there are of each family, the most telling first. @param kinds numbers of observations by kind */
export function countsOf(kinds: Record<string, number>): [Family, number][] {
  const counts = new Map<Family, number>()
  for (const [kind, family] of Object.entries(FAMILIES)) if (kinds[kind]) counts.set(family, (counts.get(family) ?? 0) + kinds[kind])
  return [...counts]
}

/** A person without their address, if they have a name: "Ada" of "Ada <ada@example.org>". */
export const nameOf = (person: string): string => person.replace(/(?<! ) *<[^<>]*>$/, '') || person

function mostUnfolded(family: Family, roomy: boolean): number {
  if (family === 'chat' || family === 'call') return Infinity
  if (family === 'payment') return FEW_PAYMENTS
  return family === 'photo' ? 1 : roomy && (family === 'mail' || family === 'place') ? FEW_MAILS : FEW
}

/** The rows of some entries in the order of time, folded by listening session and where there are many of a family. */
export function rowsOf(entries: Entry[], roomy = false): Row[] {
  const groups = new Map<string, Row>()
  for (const entry of entries) {
    const family = familyOf(entry)
    const key = entry.session ?? family
    const known = groups.get(key)
    if (known) known.entries.push(entry)
    else groups.set(key, { key, family, at: entry.start, entries: [entry] })
  }
  const rows = [...groups.values()].flatMap((row): Row[] =>
    row.key !== row.family || row.entries.length > mostUnfolded(row.family, roomy) ? [row] : row.entries.map((e) => ({ ...row, at: e.start, entries: [e] })))
  return rows.sort((a, b) => a.at - b.at)
}

/** What lasts belongs to where it mostly was: a run began while one was still at the door. */
function mostly(parts: Part[], entry: Entry): number {
  const shared = parts.map((p) => Math.min(p.to, entry.end ?? entry.start) - Math.max(p.from, entry.start))
  const most = Math.max(...shared)
  return most > 0 ? shared.indexOf(most) : -1
}

/** The entries of each part of a day. What began before the day belongs to its first part. */
export function entriesOf(parts: Part[], entries: Entry[]): Entry[][] {
  const out: Entry[][] = parts.map(() => [])
  for (const entry of entries) {
    const during = entry.kind === 'workout' ? mostly(parts, entry) : -1
    const i = during < 0 ? parts.findIndex((p) => entry.start < p.to) : during
    out[i < 0 ? parts.length - 1 : i]?.push(entry)
  }
  return out
}

/** One value of a text, number or list for people; objects are told by their names and values. */
const shown = (value: unknown): string =>
  Array.isArray(value) ? value.map(shown).join(', ') : value !== null && typeof value === 'object' ? Object.entries(value).map(([k, v]) => `${k}: ${shown(v)}`).join(', ') : String(value)

/** All that a source states beside its words, as names and texts. */
export const factsOf = (attributes: Record<string, unknown> = {}): [string, string][] =>
  Object.entries(attributes).filter(([, v]) => v !== null && v !== '').map(([name, v]) => [name, shown(v)])
