import { getJson, postJson, send } from './http'

/** A read-only key for the API and MCP. `kinds` are the data types that it may read. */
export interface ApiKey {
  id: string
  name: string
  kinds: string[]
  created: string
  last_used: string | null
  expires: string | null
  expired: boolean
}

/** Only a new key comes with its secret. */
export type NewApiKey = ApiKey & { key: string }

const PATH = '/api/keys'
const DAY_MILLIS = 86_400_000

export const apiKeys = async (): Promise<ApiKey[]> => (await getJson<{ keys: ApiKey[] }>(PATH)).keys

/** Creates a key that expires after so many days, or never if that is 0. */
export async function createApiKey(name: string, kinds: string[], days: number): Promise<NewApiKey> {
  const expires = days ? new Date(Date.now() + days * DAY_MILLIS).toISOString() : null
  return (await (await postJson(PATH, { name, kinds, expires })).json()) as NewApiKey
}

export const revokeApiKey = (id: string): Promise<Response> => send(`${PATH}/${id}`, { method: 'DELETE' })
