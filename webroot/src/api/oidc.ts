import { getJson, postJson, send } from './http'

/** A user of the provider who may sign in to this account. `label` is a user name or email address, or empty. */
export interface Identity {
  id: string
  issuer: string
  subject: string
  label: string
  linked: string
  last_used: string | null
}

/** What a trip to the provider is for. */
export type Purpose = 'sign-in' | 'link'

/** The secret that started a flow, and what the provider returned. */
export interface Callback {
  secret: string
  state: string
  code: string
}

const PATH = '/api/oidc'

const post = async <T>(path: string, body: unknown): Promise<T> => (await (await postJson(`${PATH}/${path}`, body)).json()) as T

/** The name of the provider; undefined if the lake has none. */
export const providerName = async (): Promise<string | undefined> => (await getJson<{ provider: { name: string } | null }>(PATH)).provider?.name

/** Returns the URL at the provider. */
export const startFlow = async (purpose: Purpose, secret: string): Promise<string> => (await post<{ url: string }>(`${purpose}/start`, { secret })).url

/** Returns the secret of the new session. */
export const completeSignIn = async (callback: Callback): Promise<string> => (await post<{ secret: string }>('sign-in', callback)).secret

export const completeLink = (callback: Callback): Promise<Identity> => post('link', callback)

export const identities = async (): Promise<Identity[]> => (await getJson<{ identities: Identity[] }>(`${PATH}/identities`)).identities

export const unlinkIdentity = (id: string): Promise<Response> => send(`${PATH}/identities/${id}`, { method: 'DELETE' })
