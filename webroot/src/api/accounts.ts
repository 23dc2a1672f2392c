import { getJson, postJson } from './http'

export interface Account {
  id: number
  name: string
  role: 'administrator' | 'member'
  state: 'invited' | 'active' | 'disabled' | 'deleting'
  lastUsed: string | null
  invitationExpires: string | null
  /** Why the deletion of the account cannot finish. */
  problem: string | null
}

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

export const addMember = (name: string): Promise<InvitedAccount> => invited(PATH, { name })

export const inviteMember = (id: number): Promise<InvitedAccount> => invited(`${PATH}/${id}/invitation`)

export const resetMember = (id: number): Promise<InvitedAccount> => invited(`${PATH}/${id}/reset`)

export const setDisabled = (id: number, disabled: boolean): Promise<Response> => postJson(`${PATH}/${id}/${disabled ? 'disable' : 'enable'}`, {})

export const countContents = async (id: number): Promise<AccountContents> => (await getJson<{ contents: AccountContents }>(`${PATH}/${id}/contents`)).contents

export const deleteMember = ({ id, name }: Account): Promise<Response> => postJson(`${PATH}/${id}/delete`, { name })
