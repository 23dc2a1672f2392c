import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, send } from './http'

/** Local days, both included. */
export interface SharedDays {
  from: string
  to: string
}

export interface SharedAlbum {
  album: string
}

/** Without a `device`, the newest position of the account's own devices is shared. */
export interface SharedLive {
  live: true
  device?: string
}

/** `photos: true` stands for all that may be shared, except the pictures of chats. */
export type ShareRequest = ((SharedDays & { photos?: string[] | true; hidden_places?: string[] }) | (SharedAlbum & { photos: string[] | true }) | SharedLive) & { shown_places?: string[]; title?: string; expires?: string; password?: string }
export type Share = Schemas['Share']
export type CreatedShare = Schemas['NewShare']
export type PlaceChoice = Preview['choices']['places'][number]
export type Preview = Schemas['SharePreview']

const PATH = '/api/shares'

export const listShares = async (): Promise<Share[]> => (await getJson<ResponseOf<typeof PATH>>(PATH)).shares

export const createShare = async (request: ShareRequest): Promise<CreatedShare> => (await (await postJson(PATH, request)).json()) as CreatedShare

export const revokeShare = (id: string): Promise<Response> => send(`${PATH}/${id}`, { method: 'DELETE' })

export const previewRequest = async (request: ShareRequest): Promise<Preview> => (await (await postJson(`${PATH}/preview`, request)).json()) as Preview

export const previewShare = async (id: string): Promise<Preview> => (await (await send(`${PATH}/${id}/preview`)).json()) as Preview
