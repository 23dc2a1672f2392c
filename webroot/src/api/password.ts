import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, putJson, secret } from './http'

export type PasswordStatus = Schemas['PasswordStatus']

const PATH = '/api/password'
const SIGN_IN = '/api/session/password'
/** How long the sign-in page waits before it shows the form for a token, in milliseconds. */
const PATIENCE = 2000

/** Whether any account has a password. False if the lake does not say so soon. */
export const arePasswordsInUse = (): Promise<boolean> => getJson<ResponseOf<typeof SIGN_IN>>(SIGN_IN, AbortSignal.timeout(PATIENCE)).then(({ inUse }) => inUse, () => false)

export async function signInWithPassword(name: string, password: string, code?: string): Promise<void> {
  secret.keep(((await (await postJson(SIGN_IN, { name, password, code })).json()) as ResponseOf<typeof SIGN_IN, 'post'>).secret)
}

export const passwordStatus = (): Promise<PasswordStatus> => getJson(PATH)

export const setPassword = (password: string, current?: string): Promise<PasswordStatus> => putJson(PATH, { password, current })

export const removePassword = async (current?: string): Promise<PasswordStatus> => (await (await postJson(`${PATH}/delete`, { current })).json()) as PasswordStatus
