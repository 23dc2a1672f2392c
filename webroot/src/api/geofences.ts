import type { ResponseOf, Schemas } from '../schema'
import { getJson, patchJson, postJson, send } from './http'

export type Ring = Schemas['Ring']
export type Geometry = Schemas['PolygonShape']['geometry']
export type Circle = Schemas['CircleShape']
export type Geofence = Schemas['Geofence']
export type History = Schemas['GeofenceVisits']
export type Shape = Circle | Schemas['PolygonShape']
export type Totals = Pick<History, 'count' | 'seconds'>

const ALL = '/api/geofences'
const pathOf = (id: string): string => `${ALL}/${encodeURIComponent(id)}`

export const list = async (): Promise<Geofence[]> => (await getJson<ResponseOf<typeof ALL>>(ALL)).geofences

export const download = async (): Promise<Blob> => (await send(`${ALL}?format=geojson`)).blob()

/** Creates geofences from coordinates, a place, GeoJSON or a deleted geofence. Only a FeatureCollection makes more than one. */
export async function create(body: object): Promise<Geofence[]> {
  const created = (await (await postJson(ALL, body)).json()) as ResponseOf<typeof ALL, 'post'>
  return 'geofences' in created ? created.geofences : [created]
}

export const change = (id: string, fields: object): Promise<Geofence> => patchJson(pathOf(id), fields)

export const remove = async (id: string): Promise<Geofence> => (await (await send(pathOf(id), { method: 'DELETE' })).json()) as Geofence

export const history = (id: string, zone: string, offset: number, limit: number, signal: AbortSignal): Promise<History> =>
  getJson(`${pathOf(id)}/visits?zone=${encodeURIComponent(zone)}&offset=${offset}&limit=${limit}`, signal)
