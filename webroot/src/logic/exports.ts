/** What can be taken along, and in which formats. */
export const EXPORTS = {
  places: ['csv', 'geojson', 'gpx', 'kml'],
  stays: ['csv', 'geojson', 'gpx', 'kml'],
  moves: ['csv', 'geojson', 'gpx', 'kml'],
  trips: ['csv'],
  points: ['csv'],
} as const
export type Export = keyof typeof EXPORTS
export type Format = (typeof EXPORTS)[Export][number]

export const MEDIA_TYPES: Record<Format, string> = {
  csv: 'text/csv', geojson: 'application/geo+json', gpx: 'application/gpx+xml', kml: 'application/vnd.google-earth.kml+xml',
}

/** A CSV cell. Text that a spreadsheet would evaluate gets a leading apostrophe. */
function cell(value: string | number | null): string {
  if (typeof value !== 'string') return String(value ?? '')
  const text = /^([\t\r\n]|\s*[=+\-@＝＋－＠])/.test(value) ? `'${value}` : value
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

/**
 * Rows of the table of points as CSV lines, each followed by the name of its device.
 *
 * @param rows the first column is the time, in milliseconds since 1970
 * @param device the column with the id of the device
 * @param names device names by id
 */
export const pointLines = (rows: (string | number | null)[][], device: number, names: Map<string, string>): string =>
  rows.map((row) => `${[new Date(Number(row[0])).toISOString(), ...row.slice(1), names.get(String(row[device])) ?? null].map(cell).join(',')}\r\n`).join('')
