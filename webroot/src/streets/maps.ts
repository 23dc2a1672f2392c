/** From this zoom on, street maps are drawn over the map of the world. */
export const STREETS_FROM = 8

/** How the layers of a vector map are named. */
export type Schema = 'protomaps' | 'openmaptiles'

/** West, south, east and north in degrees. */
type Area = [number, number, number, number]

/** A file with a street map that can be shown. */
export interface ShownMap {
  name: string
  bytes: number
  schema: Schema
  bounds: Area
  minZoom: number
  maxZoom: number
  /** Plain text that must be shown with the map. */
  attribution: string
}

/** A file that cannot be shown. `problem` is a sentence for people. */
interface UnusableMap {
  name: string
  bytes: number
  schema: 'unknown'
  problem: string
}

export type StreetMap = ShownMap | UnusableMap

/** The tile server that the owner has set. It sees where people look. */
export interface TileServer {
  host: string
  kind: 'vector' | 'raster'
  /** Address of the tiles in the lake, which gets them from the server. */
  tiles: string
  attribution: string
  /** The greatest zoom with tiles, if it is known. */
  maxZoom?: number
  /** The address as it was set; only for the owner, because it may hold a secret key. */
  url?: string
}

/** The answer of `GET /api/maps`. */
export interface StreetMaps {
  maps: StreetMap[]
  server?: TileServer
}

export const NO_STREETS: StreetMaps = { maps: [] }

/** Where the visitor of a share link gets the street map and its tiles. */
export const SHARED_MAP = '/api/shared/map'

export const isShown = (map: StreetMap): map is ShownMap => map.schema !== 'unknown'

/** The maps that have the streets of a position, the most detailed first. */
export function mapsAt(maps: StreetMap[], [lon, lat]: [number, number]): ShownMap[] {
  const x = ((((lon + 180) % 360) + 360) % 360) - 180
  const covers = ({ bounds: [west, south, east, north] }: ShownMap) => west <= x && x <= east && south <= lat && lat <= north
  return maps.filter(isShown).filter(covers).sort((a, b) => b.maxZoom - a.maxZoom)
}

/** Whether there are streets to see at a position. */
export const hasStreets = (all: StreetMaps, position: [number, number]): boolean => all.server !== undefined || mapsAt(all.maps, position).length > 0

/** What must be named on the map, each once. */
export const attributions = (all: StreetMaps): string[] => [
  ...new Set([...all.maps.filter(isShown).map((map) => map.attribution), all.server?.attribution ?? ''].filter((text) => text !== '')),
]

/** What all tiles of a zoom cover together that touch an area. */
export function tilesAround([west, south, east, north]: Area, zoom: number): Area {
  const tiles = 2 ** zoom
  const column = (lon: number) => ((lon + 180) / 360) * tiles
  const row = (lat: number) => ((1 - Math.asinh(Math.tan((lat * Math.PI) / 180)) / Math.PI) / 2) * tiles
  const lon = (x: number) => (x / tiles) * 360 - 180
  const lat = (y: number) => (Math.atan(Math.sinh(Math.PI * (1 - (2 * y) / tiles))) * 180) / Math.PI
  return [lon(Math.floor(column(west))), lat(Math.ceil(row(south))), lon(Math.ceil(column(east))), lat(Math.floor(row(north)))]
}
