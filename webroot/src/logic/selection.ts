import type { SearchRequest } from '../api/search'
import type { SelectionRequest } from '../api/selections'
import type { Row } from './search-rows'

/** What the user has ticked among the results of a search. */
export interface Ticks {
  /** Whether all results are selected, also those that the page does not show. */
  isAll: boolean
  /** The rows that the user has changed, by their keys. */
  toggled: ReadonlyMap<string, Row>
}

/** Selecting all ticks only the results that have every word. */
export const isTicked = (row: Row, { isAll, toggled }: Ticks): boolean => !!row.itemIds && (isAll && !row.isInexact) !== toggled.has(row.key)

/** The request for the ticked rows. With all results, it adds the search, and the rows that are shown without a tick. */
export function toSelectionRequest(ticks: Ticks, shown: Row[], search: SearchRequest): SelectionRequest {
  const rows = [...new Map([...ticks.toggled, ...shown.map((row) => [row.key, row] as const)]).values()]
  const ids = rows.filter((row) => isTicked(row, ticks)).flatMap((row) => row.itemIds ?? [])
  if (!ticks.isAll) return { ids }
  const { q, zone, parse, mode, kind, person, place, from, to, like } = search
  const given = Object.entries({ q, zone, parse, mode, kind, person, place, from, to, like }).filter(([, value]) => value !== undefined && value !== '')
  const except = rows.filter((row) => !row.isInexact && !isTicked(row, ticks)).flatMap((row) => row.itemIds ?? [])
  return { search: Object.fromEntries(given), ids, except }
}
