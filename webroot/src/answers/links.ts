import type { GroupRow, HistoryQuery } from '../api/answers'
import { messageRoute } from '../logic/chats'
import { formatRoute, type Route } from '../logic/url'
import { dayOf, isoOf } from '../words/format'

interface Linked {
  date: string
  id?: string | undefined
  name?: string | undefined
}

/** The subjects whose records open on the page of their day. */
const DAY_ENTRIES = ['plays', 'watches', 'events', 'posts', 'searches', 'pages', 'encounters', 'spending']

function findOwnPage({ subject, channel, person_id: person }: HistoryQuery, { id, date, name = '' }: Linked): Route | undefined {
  if (subject === 'trips') return { page: 'trip', id: date }
  if (subject === 'birthdays') return person ? { page: 'people', id: person } : { page: 'people', options: { q: name } }
  if (!id) return undefined
  if (subject === 'workouts') return { page: 'vitals', id }
  if (subject === 'photos') return { page: 'day', id: date, photo: id }
  if (subject === 'notes' || subject === 'purchases') return { page: 'search', search: { record: id } }
  if (channel === 'email') return { page: 'mail', id }
  if (channel === 'chat' || channel === 'call') return messageRoute(id)
  return DAY_ENTRIES.includes(subject) ? { page: 'day', id: date, entry: id } : undefined
}

/** The page of a record, or else its day. */
export const linkRecord = (query: HistoryQuery, record: Linked): string => formatRoute(findOwnPage(query, record) ?? { page: 'day', id: record.date })

/** The search for the photos that a count by content has found. Search has no filter for a place such as "abroad". */
export function linkPhotoContent({ shows, from, to, person_id: person, place, place_id: placeId }: HistoryQuery): string | undefined {
  if (!shows || (place && /^(home|work|abroad)$/i.test(place))) return undefined
  const area = placeId && /^[A-Z]{2}$/.test(placeId) ? placeId : place?.split(',')[0]
  // The space keeps the last word from being a prefix.
  return formatRoute({ page: 'search', find: `${shows} `, search: { kind: 'media', parse: 'false', from, to: to && isoOf(dayOf(to) + 1), person, place: area } })
}

/** The page of a place or person, or else the last day that counts towards the row. */
export function linkGroup({ by }: HistoryQuery, { id, date }: GroupRow): string | undefined {
  const page: Route['page'] | undefined = by === 'place' ? 'place' : by === 'person' ? 'people' : undefined
  return page && id ? formatRoute({ page, id }) : date && formatRoute({ page: 'day', id: date })
}
