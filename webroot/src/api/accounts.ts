import { getJson, postJson } from './http'

export interface Account {
  id: number
  name: string
  role: 'administrator' | 'member'
  state: 'invited' | 'active' | 'disabled' | 'deleting' | 'pending' | 'unreachable'
  /** Null unless the lake has shards. */
  shard: string | null
  lastUsed: string | null
  invitationExpires: string | null
  /** Why the account is pending or unreachable, or why its deletion cannot finish. */
  problem: string | null
}

/** Where a member lives. The region strategy chooses the shard by it. */
export type Home = { country: string } | { lat: number; lon: number }

/** What deleting an account would remove. */
export interface AccountContents {
  points: number
  measurements: number
  items: number
  edits: number
  imports: number
  devices: number
  uploadedBytes: number
}

/** An account with its new invitation, which is only returned once. */
export interface InvitedAccount {
  account: Account
  invitation: { code: string; url: string; reach: 'configured' | 'network' | 'machine'; expires: string }
}

const PATH = '/api/accounts'

const invited = async (path: string, body: object = {}): Promise<InvitedAccount> => (await (await postJson(path, body)).json()) as InvitedAccount

export const listAccounts = async (): Promise<Account[]> => (await getJson<{ accounts: Account[] }>(PATH)).accounts

export const addMember = (name: string, home?: Home): Promise<InvitedAccount> => invited(PATH, { name, home })

export const inviteMember = (id: number): Promise<InvitedAccount> => invited(`${PATH}/${id}/invitation`)

export const resetMember = (id: number): Promise<InvitedAccount> => invited(`${PATH}/${id}/reset`)

export const setDisabled = (id: number, disabled: boolean): Promise<Response> => postJson(`${PATH}/${id}/${disabled ? 'disable' : 'enable'}`, {})

export const countContents = async (id: number): Promise<AccountContents> => (await getJson<{ contents: AccountContents }>(`${PATH}/${id}/contents`)).contents

export const deleteMember = ({ id, name }: Account): Promise<Response> => postJson(`${PATH}/${id}/delete`, { name })
