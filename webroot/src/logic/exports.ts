import type { ExportProgress } from '../api/exports'
import { dayOf, hereOn } from '../words/format'

const TABLES = ['csv', 'ndjson', 'parquet'] as const

/** What can be exported, and in which formats. Except for `everything`, the names are kinds of the API. */
export const EXPORTS = {
  everything: ['zip'],
  places: ['csv', 'geojson', 'gpx', 'kml'],
  stays: ['csv', 'geojson', 'gpx', 'kml'],
  moves: ['csv', 'geojson', 'gpx', 'kml'],
  trips: ['csv'],
  points: ['csv', 'geojson', 'gpx', 'ndjson', 'parquet'],
  measurements: TABLES,
  workout: [...TABLES, 'geojson'],
  contacts: ['vcf', ...TABLES],
  appointments: ['ics', ...TABLES],
  chats: TABLES,
  mail: TABLES,
  photos: [...TABLES, 'geojson'],
  documents: TABLES,
  posts: TABLES,
  watch: TABLES,
  web_visit: TABLES,
  search: TABLES,
  purchase: TABLES,
  payment: TABLES,
  booking: TABLES,
  items: ['csv', 'geojson', 'ndjson', 'parquet'],
} as const
export type Export = keyof typeof EXPORTS
export type Format = (typeof EXPORTS)[Export][number]

/** Whether it is a list of the timeline. These are small, and the server reports no progress for them. */
export const isList = (what: Export): boolean => ['places', 'stays', 'moves', 'trips'].includes(what)

/** Whether its records can have files, which only a ZIP file with originals contains. */
export const hasFiles = (what: Export): boolean => ['everything', 'chats', 'mail', 'photos', 'documents', 'posts', 'items'].includes(what)

/** A day of a trip, or else the first and last day in the browser's time zone. Each can be empty. */
export interface ExportPeriod {
  trip?: string
  first?: string
  last?: string
}

/** The query of an export. Contacts have no time, so no period applies to them. */
export function exportQuery(what: Export, format: Format, originals: boolean, period: ExportPeriod = {}): string {
  const { trip, first, last }: ExportPeriod = what === 'contacts' ? {} : period
  const content = what === 'everything' ? `originals=${originals}` : `kind=${what}&format=${format}`
  return [content, trip && `trip=${trip}`, first && `from=${hereOn(dayOf(first)).start}`, last && `to=${hereOn(dayOf(last)).end}`].filter(Boolean).join('&')
}

/** The share that is done, from 0 to 1. Records come first, and originals fill the second half. */
export function shareDone({ records, totalRecords, files, totalFiles }: ExportProgress): number {
  const ofRecords = records / Math.max(totalRecords, 1)
  return totalFiles > 0 ? (ofRecords + files / totalFiles) / 2 : ofRecords
}
