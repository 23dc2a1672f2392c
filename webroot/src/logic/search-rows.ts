import type { Hit } from '../api/search'
import { w } from '../words'
import { messageRoute } from './chats'
import { isEntryKind, nameOf } from './entries'
import { describeOrder } from './orders'
import { describeAmount } from './payments'
import { dayOf, longDay, words } from '../words/format'
import { type Highlighted, nearFirstSpan, unmarked } from './highlight'
import type { Life } from './life'
import { isSameName } from './search'
import { townName } from '../words/towns'
import type { DocumentTarget, Route } from './url'

/** One line of the results. */
export interface Row {
  /** The same for a place or trip whether the browser or the server found it. */
  key: string
  kind: string
  title: Highlighted
  detail: string
  /** Why it was found, unless the highlights beside it show that. */
  reason?: Highlighted | undefined
  snippet?: Highlighted
  hue?: number | undefined
  /** The page that shows it. Without one, its details open over the results. */
  to: Route | undefined
  /** The document that opens over the results, in place of `to`. */
  document?: DocumentTarget | undefined
  /** The attachment and the page that the snippet comes from. */
  foundIn?: string | undefined
  /** Its day, if `to` is another page. */
  day?: Route | undefined
  /** The server's ID. */
  id?: string
  /** The number of identical records that the row stands for, if there are several. */
  records?: number
  /** Whether it has none of the words, but a similar meaning. */
  isGuess?: boolean
  /** Whether it lacks a word of the search, or only its meaning or its picture matches. */
  isInexact?: boolean
  /** The items that selecting it takes. Places, trips and notes of the timeline are none. */
  itemIds?: string[] | undefined
}

/** The preview of one kind. `count` includes results that are not loaded. */
export interface Group {
  kind: string
  count: number
  /** The first few rows that differ in more than their day. */
  rows: Row[]
}

/** Kinds whose title identifies them within a day; their sources differ in the rest of the text. */
const IDENTIFIED_BY_TITLE = ['web_visit', 'search', 'watch']
/** What a source reported about the timeline. It mostly repeats the derived places. */
const TIMELINE_KINDS = ['stay', 'move', 'path']
/** The sources whose places are entries of their day if they have a time. */
const PLACEMARK_SOURCES = ['kml', 'gpx', 'geojson', 'csv']
/** The kinds whose exact title comes first. */
const TITLED_KINDS = ['day', 'town', 'place', 'trip', 'note', 'message', 'document']
const PREVIEW_ROWS = 4
const PREVIEW_PHOTOS = 12
const SNIPPET_LEAD = 30

/** The name of a result kind or of a data type, in the plural. */
export const kindTitle = (kind: string): string => w.search.kinds[kind]?.[1] ?? w.add.kinds[kind]?.name ?? words(kind)

/** The name of one result of a kind. */
export const kindLabel = (kind: string): string => w.search.kinds[kind]?.[0] ?? words(kind)

/** Whether a trip begins on a date. */
export const startsTrip = (life: Life | null | undefined, date: string): boolean => life?.trip(dayOf(date))?.from === dayOf(date)

const isChat = (kind: string): boolean => kind === 'chat' || kind === 'call'

/** The page of its own that an email, a chat message, a call or a contact has. */
function ownPage({ id, kind, source }: Hit): Route | undefined {
  if (kind === 'message' && source === 'mail') return { page: 'mail', id }
  if (isChat(kind)) return messageRoute(id)
  return kind === 'contact' ? { page: 'people', id } : undefined
}

export function destination({ id, kind, source, date, place_id: place }: Hit, life: Life | null | undefined): Route | undefined {
  if (source === 'lake' && place) return { page: 'place', id: place }
  if (!date) return undefined
  // A result does not say whether a note on a trip's first day belongs to the day or to the trip.
  if (source === 'lake' && kind === 'note' && startsTrip(life, date)) return undefined
  if (source === 'lake') return { page: kind === 'trip' ? 'trip' : 'day', id: date }
  if (isChat(kind)) return { page: 'day', id: date }
  if (isEntryKind(kind) || (kind === 'place' && PLACEMARK_SOURCES.includes(source))) return { page: 'day', id: date, entry: id }
  return TIMELINE_KINDS.includes(kind) ? { page: 'day', id: date } : undefined
}

function keyOf(hit: Hit): string {
  if (hit.source === 'lake' && hit.kind === 'place') return `place:${hit.place_id}`
  if (hit.source === 'lake' && hit.kind === 'trip') return `trip:${hit.date}`
  if (hit.source === 'lake' || hit.kind === 'media' || hit.payment || hit.order || isChat(hit.kind) || !hit.date || !hit.title) return `id:${hit.id}`
  return JSON.stringify([hit.kind, hit.date, hit.title, ...(IDENTIFIED_BY_TITLE.includes(hit.kind) ? [] : [hit.person, hit.snippet])])
}

function reasonOf(hit: Hit): string | undefined {
  if (hit.match === 'meaning') return w.search.similarMeaning
  if (hit.match === 'filter') return hit.snippet ? undefined : w.search.filtersMatch
  if (hit.highlights.length || (hit.title_highlights.length && hit.snippet)) return undefined
  return hit.title_highlights.length ? w.search.titleMatches : w.search.detailsMatch
}

export const withTownNames = (list: string): string => list.split(', ').map((part) => townName(part)).join(', ')

/** The lake's own names for places and trips are English. */
function titleOf({ source, kind, title }: Hit): string {
  if (source === 'lake' && kind === 'trip') return withTownNames(title)
  return source === 'lake' && kind === 'place' ? w.placeName(title) : title
}

/** A screenshot has recognised text too, but opens as a photo. */
function findDocument({ id, kind, title, document }: Hit): Pick<Row, 'document' | 'foundIn'> {
  if (!document || kind === 'media') return kind === 'document' ? { document: { id } } : {}
  return { document, foundIn: [document.name !== title && document.name, document.page && w.documents.page(document.page)].filter(Boolean).join(' · ') }
}

/** YouTube names the channel of an artist "Artist - Topic". */
export const namePerson = ({ kind, person = '' }: Hit): string => (kind === 'watch' ? person.replace(/ - Topic$/, '') : nameOf(person))

export function rowOf(hit: Hit, life: Life | null | undefined): Row {
  const title = titleOf(hit)
  const isDerivedPlace = hit.source === 'lake' && hit.kind === 'place'
  const person = namePerson(hit)
  const reason = reasonOf(hit)
  return {
    key: keyOf(hit), kind: hit.kind, id: hit.id, to: ownPage(hit) ?? destination(hit, life), day: ownPage(hit) && destination(hit, life),
    title: title && title === hit.title ? { text: title, spans: hit.title_highlights } : unmarked(title || (hit.kind === 'message' ? w.entries.untitled.mail : kindLabel(hit.kind))),
    detail: [hit.cancelled && w.people.cancelled, hit.payment && describeAmount(hit.payment), hit.order && describeOrder(hit.order), person === title ? '' : person, hit.date && longDay(dayOf(hit.date)), hit.town].filter(Boolean).join(', '),
    ...findDocument(hit),
    isGuess: hit.match === 'meaning',
    isInexact: hit.match === 'meaning' || !!hit.partial,
    itemIds: hit.source === 'lake' ? undefined : [hit.id],
    reason: reason === undefined ? undefined : unmarked(reason),
    snippet: nearFirstSpan({ text: isDerivedPlace && !hit.highlights.length ? withTownNames(hit.snippet) : hit.snippet, spans: hit.highlights }, SNIPPET_LEAD),
  }
}

/** The browser's rows, then the server's in their order. Identical records of one day, and anything both found, appear once. */
export function mergeRows(local: Row[], hits: Hit[], life?: Life | null): Row[] {
  const rows = new Map(local.map((row) => [row.key, row]))
  for (const row of hits.map((hit) => rowOf(hit, life))) {
    const first = rows.get(row.key)
    if (!first) rows.set(row.key, row)
    else if (first.id) {
      first.records = (first.records ?? 1) + 1
      first.itemIds?.push(...(row.itemIds ?? []))
    }
  }
  return [...rows.values()]
}

/** Moves the people that the browser found to the front, and after them the rows whose whole title is the text. */
export function putExactFirst(rows: Row[], text: string): Row[] {
  const rank = (row: Row) => (row.kind === 'contact' && !row.id ? 0 : TITLED_KINDS.includes(row.kind) && isSameName(row.title.text, text) ? 1 : 2)
  return rows.map((row) => ({ row, rank: rank(row) })).sort((a, b) => a.rank - b.rank).map(({ row }) => row)
}

/** The number of results that some rows stand for. */
export const recordsOf = (rows: Row[]): number => rows.reduce((sum, row) => sum + (row.records ?? 1), 0)

function preview(rows: Row[]): Row[] {
  const distinct = new Map<string, Row>()
  for (const row of rows) {
    const text = row.id && row.kind !== 'trip' ? `${row.title.text}\n${row.snippet?.text}` : row.key
    if (distinct.size < PREVIEW_ROWS && !distinct.has(text)) distinct.set(text, row)
  }
  return rows.length <= PREVIEW_ROWS ? rows : [...distinct.values()]
}

/** Groups rows by kind, in the order of each kind's first row. Kinds that the server only counted follow, and then the timeline's. */
export function groupRows(rows: Row[], counts: Record<string, number>): Group[] {
  const counted = Object.entries(counts).filter(([, n]) => n > 0).sort((a, b) => b[1] - a[1]).map(([kind]) => kind)
  const kinds = [...new Set([...rows.map((row) => row.kind), ...counted])]
  return kinds.sort((a, b) => Number(TIMELINE_KINDS.includes(a)) - Number(TIMELINE_KINDS.includes(b))).map((kind) => {
    const ofKind = rows.filter((row) => row.kind === kind)
    return { kind, rows: kind === 'media' ? ofKind.slice(0, PREVIEW_PHOTOS) : preview(ofKind), count: Math.max(counts[kind] ?? 0, recordsOf(ofKind)) }
  })
}
