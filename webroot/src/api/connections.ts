import type { Schemas } from '../schema'
import { getJson, postJson, send } from './http'

export type Connection = Schemas['Connection']
export type ConnectionSettings = Schemas['ConnectionSettings']
export type FolderCount = Schemas['FolderCount']
export type SignIn = Schemas['ConnectionSignIn']
export type Preset = Schemas['Connections']['presets'][number]
export type Folder = Schemas['ConnectionFolders']['folders'][number]

const PATH = '/api/connections'

export const listConnections = (): Promise<Schemas['Connections']> => getJson(PATH)
export const testConnection = async (settings: ConnectionSettings, id?: string): Promise<Folder[]> =>
  ((await (await postJson(`${PATH}/test`, { ...settings, id })).json()) as Schemas['ConnectionFolders']).folders
export const saveConnection = (settings: ConnectionSettings, id?: string): Promise<Response> =>
  id ? send(`${PATH}/${id}`, { method: 'PUT', body: JSON.stringify(settings) }) : postJson(PATH, settings)
export const advanceSignIn = async (settings: ConnectionSettings): Promise<SignIn> => (await (await postJson(`${PATH}/sign-in`, settings)).json()) as SignIn
export const pauseConnection = (id: string, paused: boolean): Promise<Response> => postJson(`${PATH}/${id}/${paused ? 'pause' : 'resume'}`, {})
export const syncConnection = (id: string, full: boolean): Promise<Response> => postJson(`${PATH}/${id}/sync`, { full })
export const removeConnection = (id: string, data: 'keep' | 'remove'): Promise<Response> => send(`${PATH}/${id}?data=${data}`, { method: 'DELETE' })
export const listSyncs = (id: string, offset: number, limit: number): Promise<Schemas['Imports']> => getJson(`/api/imports?connection=${id}&offset=${offset}&limit=${limit}`)

export const needsSecret = (c: Connection): boolean => ['secret-needed', 'sign-in-refused', 'sign-in-expired', 'sign-in-failed'].includes(c.problem?.code ?? '')
