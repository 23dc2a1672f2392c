import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, send } from './http'

export type Identity = Schemas['OidcIdentity']
export type Callback = Schemas['OidcCallback']

/** What a trip to the provider is for. */
export type Purpose = 'sign-in' | 'link'

const PATH = '/api/oidc'

const post = async <T>(path: string, body: unknown): Promise<T> => (await (await postJson(`${PATH}/${path}`, body)).json()) as T

/** The name of the provider; undefined if the lake has none. */
export const providerName = async (): Promise<string | undefined> => (await getJson<ResponseOf<typeof PATH>>(PATH)).provider?.name

/** Returns the URL at the provider. */
export const startFlow = async (purpose: Purpose, secret: string): Promise<string> => (await post<Schemas['OidcRedirect']>(`${purpose}/start`, { secret })).url

/** Returns the secret of the new session. */
export const completeSignIn = async (callback: Callback): Promise<string> => (await post<Schemas['OidcSession']>('sign-in', callback)).secret

export const completeLink = (callback: Callback): Promise<Identity> => post('link', callback)

export const identities = async (): Promise<Identity[]> => (await getJson<Schemas['OidcIdentities']>(`${PATH}/identities`)).identities

export const unlinkIdentity = (id: string): Promise<Response> => send(`${PATH}/identities/${id}`, { method: 'DELETE' })
