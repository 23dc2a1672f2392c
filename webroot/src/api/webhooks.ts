import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, send } from './http'

export const EVENT_TYPES = ['position', 'enter', 'leave', 'import', 'days'] as const
export type EventType = (typeof EVENT_TYPES)[number]
export type PostResult = NonNullable<Webhook['last']>
export type Webhook = Schemas['Webhook']
export type NewWebhook = Schemas['NewWebhook']

const PATH = '/api/webhooks'

export const webhooks = async (): Promise<Webhook[]> => (await getJson<ResponseOf<typeof PATH>>(PATH)).webhooks

export const addWebhook = async (url: string, type: EventType[], geofence: string[]): Promise<NewWebhook> =>
  (await (await postJson(PATH, { url, type, ...(geofence.length > 0 && { geofence }) })).json()) as NewWebhook

export const testWebhook = async (id: string): Promise<PostResult> => ((await (await send(`${PATH}/${id}/test`, { method: 'POST' })).json()) as ResponseOf<'/api/webhooks/{id}/test', 'post'>).last

export const removeWebhook = (id: string): Promise<Response> => send(`${PATH}/${id}`, { method: 'DELETE' })
