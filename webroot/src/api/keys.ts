import { getJson, postJson, send } from './http'

/** A read-only key for the API and MCP. `kinds` are the data types that it may read. */
export interface ApiKey {
  id: string
  name: string
  kinds: string[]
  created: string
  last_used: string | null
}

/** Only a new key comes with its secret. */
export type NewApiKey = ApiKey & { key: string }

const PATH = '/api/keys'

export const apiKeys = async (): Promise<ApiKey[]> => (await getJson<{ keys: ApiKey[] }>(PATH)).keys

export const createApiKey = async (name: string, kinds: string[]): Promise<NewApiKey> => (await (await postJson(PATH, { name, kinds })).json()) as NewApiKey

export const revokeApiKey = (id: string): Promise<Response> => send(`${PATH}/${id}`, { method: 'DELETE' })
