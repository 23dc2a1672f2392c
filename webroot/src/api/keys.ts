import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, send } from './http'

export type ApiKey = Schemas['ApiKey']
export type NewApiKey = Schemas['NewApiKey']

const PATH = '/api/keys'
const DAY_MILLIS = 86_400_000

export const apiKeys = async (): Promise<ApiKey[]> => (await getJson<ResponseOf<typeof PATH>>(PATH)).keys

/** Creates a key that expires after so many days, or never if that is 0. */
export async function createApiKey(name: string, kinds: string[], days: number): Promise<NewApiKey> {
  const expires = days ? new Date(Date.now() + days * DAY_MILLIS).toISOString() : null
  return (await (await postJson(PATH, { name, kinds, expires })).json()) as NewApiKey
}

export const revokeApiKey = (id: string): Promise<Response> => send(`${PATH}/${id}`, { method: 'DELETE' })
