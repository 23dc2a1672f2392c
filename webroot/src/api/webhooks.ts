import { getJson, postJson, send } from './http'

export const EVENT_TYPES = ['position', 'enter', 'leave', 'import', 'days'] as const
export type EventType = (typeof EVENT_TYPES)[number]

/** How one request to a webhook went. `status` is that of HTTP, or 0 without an answer. */
export interface PostResult {
  at: string
  outcome: 'delivered' | 'refused' | 'redirected' | 'timeout' | 'unreachable' | 'host-unknown' | 'tls-failed' | 'address-forbidden'
  status: number
}

/** An address to which the lake posts events. `device`, `bbox` and `geofence` are empty unless they narrow the events. */
export interface Webhook {
  id: string
  url: string
  type: EventType[]
  device: string[]
  bbox: number[]
  geofence: string[]
  delivered: number
  waiting: number
  missed: number
  nextAttempt?: string
  last?: PostResult
}

/** Only a new webhook comes with its secret. */
export type NewWebhook = Webhook & { secret: string }

const PATH = '/api/webhooks'

export const webhooks = async (): Promise<Webhook[]> => (await getJson<{ webhooks: Webhook[] }>(PATH)).webhooks

export const addWebhook = async (url: string, type: EventType[], geofence: string[]): Promise<NewWebhook> =>
  (await (await postJson(PATH, { url, type, ...(geofence.length > 0 && { geofence }) })).json()) as NewWebhook

export const testWebhook = async (id: string): Promise<PostResult> => ((await (await send(`${PATH}/${id}/test`, { method: 'POST' })).json()) as { last: PostResult }).last

export const removeWebhook = (id: string): Promise<Response> => send(`${PATH}/${id}`, { method: 'DELETE' })
