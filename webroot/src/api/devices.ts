import { getJson, patchJson, postJson, send } from './http'
import type { Balance } from './types'

export type App =
  | 'owntracks' | 'overland' | 'gpslogger' | 'traccar-client' | 'osmand' | 'traccar-server' | 'home-assistant'
  | 'phonetrack' | 'ulogger' | 'colota' | 'dawarich' | 'api' | 'webhook' | 'other'

/** For each field of a point, where it is in a message, as JSON Pointer. */
export type Mapping = Record<string, string>

/** What the person says about a device. openapi.yaml explains the members. */
export interface Profile {
  name: string
  app: App
  own: boolean
  forwards: boolean
  friends: boolean
  speedUnit: string | null
  mapping: Mapping
}
export type Change = Partial<Profile & { secret: string | null }>

/** `accuracy` is in metres. */
export interface Position {
  time: string
  lon: number
  lat: number
  accuracy?: number | null
  town?: string
  timeZone?: string
  countryCode?: string
}

/** A device that sends live, and the last that is known of it. */
export interface LiveDevice extends Profile {
  id: string
  feed: string
  gateway: string | null
  encrypted: boolean
  keyState: 'valid' | 'expired' | 'none'
  expires: string | null
  lastMessage: string | null
  usualSilenceSeconds: number | null
  silent: boolean
  position: Position | null
  battery: { time: string; percent: number } | null
  counts: Balance
  /** The shard whose address it uses, unless that is the account's own. A removed shard has no URL. */
  otherShard?: { name: string; url: string | null; protocol: 'http' | 'mqtt' } | null
}

export type PositionFrame = Position & { type: 'position'; device: string; battery?: number }

/** Where phones find the lake. With `machine` none does. */
export interface Address {
  url: string
  reach: 'configured' | 'network' | 'machine'
}

export interface SetupWay {
  via: 'http' | 'mqtt'
  values: Record<string, string>
  code?: { scan: 'camera' | 'app' | 'copy'; text: string; rows: string[] }
}

export interface NewKey {
  key?: string
  expires?: string
}

/** The only answer that holds the key. */
export interface Issued {
  device: LiveDevice
  key: string
  setup: Address & { ways: SetupWay[] }
}

/** What a device sent on one day. */
export interface Journal {
  day: string
  first: string
  last: string
  messages: number
  counts: Balance
  rejects: { reason: string; count: number }[]
}

export interface Rejected {
  received: string
  reason: string
  field: string
  fragment: string
}

export interface Preview {
  fields: { pointer: string; value: unknown }[]
  mapping: Mapping
  records: { kind: string; value?: number; time?: string; lon?: number; lat?: number }[]
  rejects: { reason: string }[]
}

const ALL = '/api/live/devices'
const json = async <T>(answer: Promise<Response>): Promise<T> => (await (await answer).json()) as T
const drop = <T>(path: string): Promise<T> => json(send(`${ALL}/${path}`, { method: 'DELETE' }))

export const list = (): Promise<{ devices: LiveDevice[]; address: Address }> => getJson(ALL)
export const add = (device: Change & NewKey): Promise<Issued> => json(postJson(ALL, device))
export const change = (id: string, what: Change): Promise<LiveDevice> => patchJson(`${ALL}/${id}`, what)
export const remove = (id: string, forget: boolean): Promise<{ removed: number }> => drop(`${id}?forget=${forget}`)
export const replaceKey = (id: string, key: NewKey): Promise<Issued> => json(postJson(`${ALL}/${id}/key`, key))
export const revokeKey = (id: string): Promise<LiveDevice> => drop(`${id}/key`)
export const journals = (id: string, limit: number, before = ''): Promise<{ journals: Journal[]; more: boolean }> => getJson(`${ALL}/${id}/journals?limit=${limit}&before=${before}`)
export const forgetDay = (id: string, day: string): Promise<{ removed: number }> => drop(`${id}/journals/${day}`)
export const rejects = (id: string, day: string, offset: number, limit: number): Promise<{ rejects: Rejected[]; total: number }> =>
  getJson(`${ALL}/${id}/journals/${day}/rejects?offset=${offset}&limit=${limit}`)
export const reread = (id: string): Promise<{ recovered: number }> => json(postJson(`${ALL}/${id}/reread`, {}))
export const preview = (example: string, mapping?: Mapping): Promise<Preview> => json(postJson('/api/live/mappings/preview', { example, mapping }))
