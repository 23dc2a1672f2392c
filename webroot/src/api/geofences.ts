import { getJson, patchJson, postJson, send } from './http'
import type { Bounds } from './types'

/** A closed line of longitudes and latitudes. Longitudes continue beyond ±180 across the antimeridian. */
export type Ring = [lon: number, lat: number][]
export type Geometry = { type: 'Polygon'; coordinates: Ring[] } | { type: 'MultiPolygon'; coordinates: Ring[][] }

/** `radius` is in metres. */
export interface Circle {
  shape: 'circle'
  lon: number
  lat: number
  radius: number
}

export type Shape = Circle | { shape: 'polygon'; geometry: Geometry }

/** A device inside a geofence. `since` is null if it was already inside when the geofence was drawn. */
export interface Occupant {
  device: string
  name: string
  own: boolean
  since: string | null
}

export type Geofence = Shape & { id: string; name: string; bbox: Bounds; inside: Occupant[] }

export interface Totals {
  count: number
  seconds: number
}

export interface Visit {
  start: string
  end: string
  seconds: number
  timeZone: string
  ongoing: boolean
}

/** The totals of all visits to a geofence, and one page of the visits, newest first. */
export interface History extends Totals {
  first: string | null
  last: string | null
  months: (Totals & { month: string })[]
  visits: Visit[]
}

const ALL = '/api/geofences'
const pathOf = (id: string): string => `${ALL}/${encodeURIComponent(id)}`

export const list = async (): Promise<Geofence[]> => (await getJson<{ geofences: Geofence[] }>(ALL)).geofences

export const download = async (): Promise<Blob> => (await send(`${ALL}?format=geojson`)).blob()

/** Creates geofences from coordinates, a place, GeoJSON or a deleted geofence. Only a FeatureCollection makes more than one. */
export async function create(body: object): Promise<Geofence[]> {
  const created = (await (await postJson(ALL, body)).json()) as Geofence | { geofences: Geofence[] }
  return 'geofences' in created ? created.geofences : [created]
}

export const change = (id: string, fields: object): Promise<Geofence> => patchJson(pathOf(id), fields)

export const remove = async (id: string): Promise<Geofence> => (await (await send(pathOf(id), { method: 'DELETE' })).json()) as Geofence

export const history = (id: string, zone: string, offset: number, limit: number, signal: AbortSignal): Promise<History> =>
  getJson(`${pathOf(id)}/visits?zone=${encodeURIComponent(zone)}&offset=${offset}&limit=${limit}`, signal)
