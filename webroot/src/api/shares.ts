import type { SharedPhoto, View } from '../shared/view'
import type { Address } from './devices'
import { getJson, postJson, send } from './http'

/** Local days, both included. */
export interface SharedDays {
  from: string
  to: string
}

/** Without a `device`, the newest position of the account's own devices is shared. */
export interface SharedLive {
  live: true
  device?: string
}

/** `photos: true` stands for all that may be shared, except the pictures of chats. */
export type ShareRequest = ((SharedDays & { photos?: string[] | true; hidden_places?: string[] }) | SharedLive) & { title?: string; expires?: string; password?: string }

export interface Share {
  id: string
  kind: View['kind']
  title: string
  from: string | null
  to: string | null
  device: string | null
  photos: number
  /** Only in the list of links. */
  chat_photos?: number
  hidden_places: string[]
  password: boolean
  created: string
  expires: string
  expired: boolean
  last_used: string | null
}

/** The only response that holds the URL. `qr` has the rows of its QR code. */
export type CreatedShare = Share & Address & { qr?: string[] }

/** A place of the shared days. It is also `hidden` if a place nearby is. */
export interface PlaceChoice {
  id: string
  name: string
  town: string
  often_slept_at: boolean
  hidden: boolean
}

/** What a visitor gets, how many items were removed or shortened, and what the owner decides one by one. */
export type Preview = View & { withheld: { stays: number; routes: number; photos: number }; choices: { places: PlaceChoice[]; chat_photos: SharedPhoto[] } }

const PATH = '/api/shares'

export const listShares = async (): Promise<Share[]> => (await getJson<{ shares: Share[] }>(PATH)).shares

export const createShare = async (request: ShareRequest): Promise<CreatedShare> => (await (await postJson(PATH, request)).json()) as CreatedShare

export const revokeShare = (id: string): Promise<Response> => send(`${PATH}/${id}`, { method: 'DELETE' })

export const previewRequest = async (request: ShareRequest): Promise<Preview> => (await (await postJson(`${PATH}/preview`, request)).json()) as Preview

export const previewShare = async (id: string): Promise<Preview> => (await (await send(`${PATH}/${id}/preview`)).json()) as Preview
