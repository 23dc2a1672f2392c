import type { ResponseOf, Schemas } from '../schema'
import { getJson, patchJson, postJson, send } from './http'

export type Area = Zone['hidden_area']
export type Zone = Schemas['PrivacyZone']
export type ZoneChange = Schemas['PrivacyZoneFields']

const PATH = '/api/privacy-zones'

export const listZones = async (): Promise<Zone[]> => (await getJson<ResponseOf<typeof PATH>>(PATH)).zones

export const addZone = async (zone: ZoneChange): Promise<Zone> => (await (await postJson(PATH, zone)).json()) as Zone

export const changeZone = (id: string, change: ZoneChange): Promise<Zone> => patchJson(`${PATH}/${id}`, change)

export const deleteZone = (id: string): Promise<Response> => send(`${PATH}/${id}`, { method: 'DELETE' })
