import type { StreetMap, StreetMaps } from '../streets/maps'
import { getJson, postJson, send } from './http'

export const streetMaps = () => getJson<StreetMaps>('/api/maps')

/** Makes an uploaded file a street map. */
export const addMap = async (upload: string): Promise<StreetMap> => (await (await postJson('/api/maps', { upload })).json()) as StreetMap

export const deleteMap = (name: string) => send(`/api/maps/${encodeURIComponent(name)}`, { method: 'DELETE' })

/** Sets where tiles come from: an address with {z}, {x} and {y}. The lake fetches them, so this server sees where people look. */
export const setTileServer = (url: string, attribution: string, seenTiles: string) => send('/api/tile-server', { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ url, attribution, seen: { tiles: seenTiles } }) })

export const forgetTileServer = () => send('/api/tile-server', { method: 'DELETE' })
