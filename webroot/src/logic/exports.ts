import type { ExportProgress } from '../api/exports'

/** What can be exported, and in which formats. Except for `everything`, the names are kinds of the API. */
export const EXPORTS = {
  everything: ['zip'],
  places: ['csv', 'geojson', 'gpx', 'kml'],
  stays: ['csv', 'geojson', 'gpx', 'kml'],
  moves: ['csv', 'geojson', 'gpx', 'kml'],
  trips: ['csv'],
  points: ['csv', 'geojson', 'gpx', 'ndjson', 'parquet'],
  measurements: ['csv', 'ndjson', 'parquet'],
  items: ['csv', 'geojson', 'ndjson', 'parquet'],
} as const
export type Export = keyof typeof EXPORTS
export type Format = (typeof EXPORTS)[Export][number]

/** Whether it is a list of the timeline. These are small, and the server reports no progress for them. */
export const isList = (what: Export): boolean => ['places', 'stays', 'moves', 'trips'].includes(what)

/** The query of an export. */
export const exportQuery = (what: Export, format: Format, originals: boolean): string =>
  what === 'everything' ? `originals=${originals}` : `kind=${what}&format=${format}`

/** The share that is done, from 0 to 1. Records come first, and originals fill the second half. */
export function shareDone({ records, totalRecords, files, totalFiles }: ExportProgress): number {
  const ofRecords = records / Math.max(totalRecords, 1)
  return totalFiles > 0 ? (ofRecords + files / totalFiles) / 2 : ofRecords
}
