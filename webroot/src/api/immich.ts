import type { Schemas } from '../schema'
import { getJson, send } from './http'

export type ImmichStatus = Schemas['ImmichStatus']

const PATH = '/api/immich'

export const immichStatus = (): Promise<ImmichStatus> => getJson(PATH)
export const connectImmich = (url: string, apiKey: string, seenUrl: string): Promise<Response> => send(PATH, { method: 'PUT', body: JSON.stringify({ url, apiKey, seen: { url: seenUrl } }) })
export const setSmartSearch = (smartSearch: boolean): Promise<Response> => send(PATH, { method: 'PATCH', body: JSON.stringify({ smartSearch }) })
export const syncImmich = (): Promise<Response> => send(`${PATH}/sync?full=true`, { method: 'POST' })
export const disconnectImmich = (remove: boolean): Promise<Response> => send(`${PATH}?remove=${remove}`, { method: 'DELETE' })
