import { getJson, patchJson, postJson, send } from './http'

/** `radius` is in metres. */
export interface Area {
  lon: number
  lat: number
  radius: number
}

/** An area that no share link shows. */
export interface Zone extends Area {
  id: string
  /** Empty for a home until it is renamed. */
  name: string
  /** Made from a home that the timeline found. It cannot be moved. */
  home: boolean
  enabled: boolean
  /** False while the timeline still finds this home. */
  removable: boolean
  /** The larger, shifted circle that is really removed. */
  hidden_area: Area
}

export type ZoneChange = Partial<Area & Pick<Zone, 'name' | 'enabled'>>

const PATH = '/api/privacy-zones'

export const listZones = async (): Promise<Zone[]> => (await getJson<{ zones: Zone[] }>(PATH)).zones

export const addZone = async (zone: ZoneChange): Promise<Zone> => (await (await postJson(PATH, zone)).json()) as Zone

export const changeZone = (id: string, change: ZoneChange): Promise<Zone> => patchJson(`${PATH}/${id}`, change)

export const deleteZone = (id: string): Promise<Response> => send(`${PATH}/${id}`, { method: 'DELETE' })
