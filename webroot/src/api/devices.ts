import type { ResponseOf, Schemas } from '../schema'
import { getJson, patchJson, postJson, send } from './http'

export type App = LiveDevice['app']
export type Change = Schemas['DeviceProfile']
/** The page replaces the position with those of the WebSocket, which may lack the town. */
export type LiveDevice = Omit<Schemas['LiveDevice'], 'position'> & { position: Position | null }
export type Address = Schemas['PhoneAddress']
export type NewKey = Schemas['NewKey']
export type Issued = Schemas['DeviceWithKey']
export type Journal = Schemas['Journals']['journals'][number]
export type Rejected = Schemas['JournalRejects']['rejects'][number]
export type Preview = ResponseOf<'/api/live/mappings/preview', 'post'>

/** For each field of a point, where it is in a message, as JSON Pointer. */
export type Mapping = Record<string, string>

type StoredPosition = NonNullable<Schemas['LiveDevice']['position']>
export type Position = Partial<StoredPosition> & Pick<StoredPosition, 'time' | 'lon' | 'lat'>
export type PositionFrame = Position & { type: 'position'; device: string; battery?: number }

const ALL = '/api/live/devices'
const json = async <T>(answer: Promise<Response>): Promise<T> => (await (await answer).json()) as T
const drop = <T>(path: string): Promise<T> => json(send(`${ALL}/${path}`, { method: 'DELETE' }))

export const list = (): Promise<Schemas['LiveDevices']> => getJson(ALL)
export const add = (device: Change & NewKey): Promise<Issued> => json(postJson(ALL, device))
export const change = (id: string, what: Change): Promise<LiveDevice> => patchJson(`${ALL}/${id}`, what)
export const remove = (id: string, forget: boolean): Promise<Schemas['Forgotten']> => drop(`${id}?forget=${forget}`)
export const replaceKey = (id: string, key: NewKey): Promise<Issued> => json(postJson(`${ALL}/${id}/key`, key))
export const revokeKey = (id: string): Promise<LiveDevice> => drop(`${id}/key`)
export const journals = (id: string, limit: number, before = ''): Promise<Schemas['Journals']> => getJson(`${ALL}/${id}/journals?limit=${limit}&before=${before}`)
export const forgetDay = (id: string, day: string): Promise<Schemas['Forgotten']> => drop(`${id}/journals/${day}`)
export const rejects = (id: string, day: string, offset: number, limit: number): Promise<Schemas['JournalRejects']> =>
  getJson(`${ALL}/${id}/journals/${day}/rejects?offset=${offset}&limit=${limit}`)
export const reread = (id: string): Promise<Schemas['Recovered']> => json(postJson(`${ALL}/${id}/reread`, {}))
export const preview = (example: string, mapping?: Mapping): Promise<Preview> => json(postJson('/api/live/mappings/preview', { example, mapping }))
