import { type Export, type Format, MEDIA_TYPES, pointLines } from '../logic/exports'
import { getJson, send } from '../api/http'

type Progress = (until: number) => void

interface Points {
  columns: string[]
  rows: (string | number | null)[][]
  next: string | null
}

async function points(signal: AbortSignal, onprogress: Progress): Promise<string[]> {
  const { devices } = await getJson<{ devices: { id: string; label: string }[] }>('/api/devices', signal)
  const names = new Map(devices.map(({ id, label }) => [id, label]))
  const parts: string[] = []
  for (let after: string | null = ''; after !== null; ) {
    const page: Points = await getJson<Points>(`/api/points?limit=50000${after ? `&after=${encodeURIComponent(after)}` : ''}`, signal)
    if (!parts.length) parts.push(`${page.columns.join(',')},device_name\r\n`)
    parts.push(pointLines(page.rows, page.columns.indexOf('device'), names))
    onprogress(Number(page.rows.at(-1)?.[0]))
    after = page.next
  }
  return parts
}

/**
 * Saves what the lake knows as a file of this browser and returns its name.
 *
 * @param title begins the name of the file
 * @param onprogress hears up to which moment the points are written, in UTC milliseconds
 */
export async function exportFile(what: Export, format: Format, title: string, signal: AbortSignal, onprogress: Progress): Promise<string> {
  const parts = what === 'points' ? await points(signal, onprogress) : [await (await send(`/api/${what}?format=${format}`, { signal })).blob()]
  return saveAs(`${title}.${format}`, new Blob(parts, { type: MEDIA_TYPES[format] }))
}

/** Lets the browser save a file, and returns its name. */
export function saveAs(name: string, content: Blob): string {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(content)
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
  return name
}
