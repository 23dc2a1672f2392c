import type { ResponseOf, Schemas } from '../schema'
import { getJson, postJson, putJson } from './http'

export type Account = Schemas['Account']
export type AccountContents = Schemas['AccountContents']['contents']
export type InvitedAccount = Schemas['InvitedAccount']

/** Where a member lives. The region strategy chooses the shard by it. */
export type Home = { country: string } | { lat: number; lon: number }

const PATH = '/api/accounts'

const invited = async (path: string, body: object = {}): Promise<InvitedAccount> => (await (await postJson(path, body)).json()) as InvitedAccount

export const listAccounts = async (): Promise<Account[]> => (await getJson<ResponseOf<typeof PATH>>(PATH)).accounts

export const addMember = (name: string, home?: Home): Promise<InvitedAccount> => invited(PATH, { name, home })

export const inviteMember = (id: number): Promise<InvitedAccount> => invited(`${PATH}/${id}/invitation`)

export const resetMember = (id: number): Promise<InvitedAccount> => invited(`${PATH}/${id}/reset`)

export const setDisabled = (id: number, disabled: boolean): Promise<Response> => postJson(`${PATH}/${id}/${disabled ? 'disable' : 'enable'}`, {})

export const countContents = async (id: number): Promise<AccountContents> => (await getJson<Schemas['AccountContents']>(`${PATH}/${id}/contents`)).contents

export const deleteMember = ({ id, name }: Account): Promise<Response> => postJson(`${PATH}/${id}/delete`, { name })

export const setChecklistDismissed = (dismissed: boolean): Promise<ResponseOf<'/api/checklist', 'put'>> => putJson('/api/checklist', { dismissed })

/** An empty name removes it. */
export const setDisplayName = (displayName: string, seen: string): Promise<ResponseOf<'/api/display-name', 'put'>> => putJson('/api/display-name', { displayName, seen: { displayName: seen } })
