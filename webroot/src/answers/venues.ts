import type { HistoryQuery } from '../api/answers'
import { places } from '../state/places.svelte'
import { listSides } from './interpretation'
import { findRelated } from './relations'

/**
 * Several places of one name have no ID, like a town. That of one of them makes the text say "at" instead of "in".
 * The result is only for wording, since it would ask about that one place.
 */
export function markVenue(query: HistoryQuery): HistoryQuery {
  if (query.sides) return { ...query, sides: listSides(query).map(markVenue) }
  const related = findRelated(query)
  const marked = related ? { ...query, related: markVenue(related) } : query
  const venue = places.all?.find(({ name, town }) => name !== town && `${query.place},`.startsWith(`${name},`))
  return venue ? { place_id: venue.id, ...marked } : marked
}
