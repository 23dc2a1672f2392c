import type { GroupRow, HistoryQuery } from '../api/answers'
import { formatRoute, type Route } from '../logic/url'

/** The page of a workout or trip, or else the day of the record. */
export function linkRecord({ subject }: HistoryQuery, { id, date }: { id?: string; date: string }): string {
  if (subject === 'workouts' && id) return formatRoute({ page: 'vitals', id })
  return formatRoute({ page: subject === 'trips' ? 'trip' : 'day', id: date, ...(subject === 'photos' && id && { photo: id }) })
}

/** The page of a place or person, or else the last day that counts towards the row. */
export function linkGroup({ by }: HistoryQuery, { id, date }: GroupRow): string | undefined {
  const page: Route['page'] | undefined = by === 'place' ? 'place' : by === 'person' ? 'people' : undefined
  return page && id ? formatRoute({ page, id }) : date && formatRoute({ page: 'day', id: date })
}
