import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, send } from './http'

export type Device = Schemas['Devices']['devices'][number]
export type Carried = Schemas['Carried']['carried'][number]
export type MadeCorrection = Schemas['Corrections']['corrections'][number]

export const devices = async (): Promise<Device[]> => (await getJson<ResponseOf<'/api/devices'>>('/api/devices')).devices

/** All elements of a list that comes in pages. */
async function all<T>(name: string): Promise<T[]> {
  const found: T[] = []
  for (let after: string | undefined, more = true; more; more = after !== undefined) {
    const page = await getJson<Record<string, T[]> & { next?: string }>(`/api/${name}?limit=10000${after ? `&after=${encodeURIComponent(after)}` : ''}`)
    found.push(...(page[name] ?? []))
    after = page.next
  }
  return found
}

export const carried = () => all<Carried>('carried')
/** All corrections, the latest first. */
export const corrections = () => all<MadeCorrection>('corrections')

/** Name of the source that has the points of a device, or undefined if it has none. */
export async function sourceOf(device: string): Promise<string | undefined> {
  const { columns, rows } = await getJson<ResponseOf<'/api/points'>>(`/api/points?limit=1&device=${device}`)
  const source = rows[0]?.[columns.indexOf('source')]
  return typeof source === 'string' ? source : undefined
}

/** Begins to work out everything again that is made from the data. */
export const rebuild = () => postJson('/api/rebuild', {})

/** All numbers about the process that answers, in the text format of Prometheus. Only for the owner. */
export const metrics = async (): Promise<string> => (await send('/metrics')).text()
