import { type Feature, featureFilter, validateStyleMin } from '@maplibre/maplibre-gl-style-spec'
import { VectorTile } from '@mapbox/vector-tile'
import type { SymbolLayerSpecification } from 'maplibre-gl'
import { PbfReader } from 'pbf'
import { PMTiles } from 'pmtiles'
import { describe, expect, test } from 'vitest'
import openmaptiles from '../../../modules/web/src/test/resources/datapunk/lake/web/streets/town-openmaptiles.pmtiles?url&inline'
import protomaps from '../../../modules/web/src/test/resources/datapunk/lake/web/streets/town-protomaps.pmtiles?url&inline'
import { STREET_COLOURS } from './colours'
import type { Schema, ShownMap, TileServer } from './maps'
import { besideStreets, streetStyle } from './style'

const town = (schema: Schema): ShownMap => ({
  name: `town-${schema}.pmtiles`, bytes: 1, schema, bounds: [15.533, 49.64, 15.567, 49.66], minZoom: 0, maxZoom: 14, attribution: '',
})
const server = (kind: TileServer['kind']): TileServer => ({ host: 'a', kind, tiles: '/api/tile-server/{z}/{x}/{y}?v=1', attribution: '' })
const colours = STREET_COLOURS.light
const both = streetStyle({ maps: [town('protomaps'), town('openmaptiles')] }, colours)

test('MapLibre accepts the style in both themes, also with tile servers', () => {
  for (const c of Object.values(STREET_COLOURS)) {
    for (const kind of ['vector', 'raster'] as const) {
      const { sources, layers, labels } = streetStyle({ maps: [town('protomaps'), town('openmaptiles')], server: server(kind) }, c)
      // The specification does not know this option of MapLibre yet.
      const known = Object.fromEntries(Object.entries(sources).map(([id, { sparse, ...source }]: [string, Record<string, unknown>]) => [id, source]))
      expect(validateStyleMin({ version: 8, glyphs: 'x/{fontstack}/{range}', sources: known, layers: [...layers, ...labels] } as never)).toEqual([])
    }
  }
})

test('neighbouring maps are drawn together: no ground covers a road of the other', () => {
  const ids = both.layers.map((layer) => layer.id)
  const last = (part: string) => ids.findLastIndex((id) => id.endsWith(part))
  const first = (part: string) => ids.findIndex((id) => id.endsWith(part))
  expect(last('-ground')).toBeLessThan(first('-water'))
  expect(last('-water')).toBeLessThan(first('-road-edge'))
  expect(last('-road-edge')).toBeLessThan(first('-road'))
})

test('a file that cannot be shown adds nothing', () => {
  const nothing = streetStyle({ maps: [{ name: 'a', bytes: 1, schema: 'unknown', problem: 'Cut off.' }] }, colours)
  expect(nothing).toEqual({ sources: {}, layers: [], labels: [] })
})

describe('names of the world', () => {
  const names: SymbolLayerSpecification = { id: 'quarters', type: 'symbol', source: 'world', filter: ['==', ['get', 'k'], 'quarter'] }
  const isShownAt = (kind: 'town' | 'quarter', kindOfServer: TileServer['kind'] | undefined, [x, y]: [number, number], zoom = 12) => {
    const maps = { maps: [town('protomaps')], ...(kindOfServer && { server: server(kindOfServer) }) }
    const { filter } = featureFilter(besideStreets(names, kind, maps).filter, 'filter')
    const at = { x: Math.round(x * 8192), y: Math.round(y * 8192) }
    return filter({ zoom }, { type: 'Point', properties: { k: 'quarter' }, geometry: [[at]] } as unknown as Feature, { z: 12, x: 2224, y: 1395 } as never)
  }
  const [inTown, outside]: [number, number][] = [[0.95, 0.3], [0.1, 0.1]]

  test('give way to the quarters of a street map, where there is one', () => {
    expect(isShownAt('quarter', undefined, inTown!)).toBe(false)
    expect(isShownAt('quarter', undefined, outside!)).toBe(true)
    expect(isShownAt('town', undefined, inTown!)).toBe(true)
  })
  test('give way to pictures, which have all names in them', () => {
    expect(isShownAt('town', 'raster', outside!)).toBe(false)
    expect(isShownAt('town', 'raster', outside!, 7)).toBe(true)
    expect(isShownAt('town', 'vector', outside!)).toBe(true)
    expect(isShownAt('quarter', 'vector', outside!)).toBe(false)
  })
})

describe('in the made-up town', () => {
  /** A square tile at each zoom that changes what is drawn: zoom, column, row. */
  const TILES = [[14, 8899, 5580], [14, 8899, 5581], [14, 8900, 5580], [14, 8900, 5581], [12, 2225, 1395], [8, 139, 87]] as const

  /** Names of the layers that find something to draw. */
  async function drawn(schema: Schema, url: string): Promise<string[]> {
    const file = await (await fetch(url)).arrayBuffer()
    const archive = new PMTiles({ getKey: () => schema, getBytes: async (offset, length) => ({ data: file.slice(offset, offset + length) }) })
    const found = new Set<string>()
    for (const [zoom, x, y] of TILES) {
      const tile = new VectorTile(new PbfReader((await archive.getZxy(zoom, x, y))!.data))
      for (const layer of [...both.layers, ...both.labels]) {
        if (!('source-layer' in layer) || !layer.id.includes(`-${schema}-`) || !layer.filter) continue
        const features = tile.layers[layer['source-layer']!]
        const { filter } = featureFilter(layer.filter, 'filter')
        for (let i = 0; i < (features?.length ?? 0); i++) {
          if (filter({ zoom }, features!.feature(i) as unknown as Feature)) found.add(layer.id.split(`-${schema}-`)[1]!)
        }
      }
    }
    return [...found].sort()
  }

  test('both schemas give the same things to draw', async () => {
    const things = [
      'border', 'building', 'coast', 'park-name', 'path', 'place-name', 'rail', 'region', 'road', 'road-edge', 'street-name',
      'venue', 'water', 'water-name', 'waterway', 'waterway-name',
    ]
    expect(await drawn('protomaps', protomaps)).toEqual([...things, 'landuse'].sort())
    expect(await drawn('openmaptiles', openmaptiles)).toEqual([...things, 'landuse', 'landcover'].sort())
  })
})

test.each([
  ['physical_line', 2, { 'pmap:kind': 'river', name: 'Main' }, ['waterway-older', 'waterway-name-older']],
  ['physical_line', 2, { 'pmap:kind': 'cliff' }, []],
  ['physical_point', 1, { 'pmap:kind': 'lake', name: 'Titisee' }, ['water-name-older']],
  ['physical_point', 1, { 'pmap:kind': 'peak', name: 'Feldberg' }, []],
  ['transit', 2, { 'pmap:kind': 'rail', 'pmap:kind_detail': 'rail', 'pmap:level': 0 }, ['rail-older']],
  ['transit', 2, { 'pmap:kind': 'rail', 'pmap:kind_detail': 'rail', 'pmap:level': -1 }, []],
  ['transit', 2, { 'pmap:kind': 'aeroway', 'pmap:kind_detail': 'runway' }, ['runway-older']],
  ['natural', 3, { 'pmap:kind': 'wood' }, ['natural']],
])('version 3 of Protomaps: %s %i %o is drawn by %o', (source, type, properties, expected) => {
  const drawing = [...both.layers, ...both.labels].filter(
    (layer) => 'source-layer' in layer && layer['source-layer'] === source && featureFilter(layer.filter, 'filter').filter({ zoom: 14 }, { type, properties } as unknown as Feature),
  )
  expect(drawing.map((layer) => layer.id.split('-protomaps-').at(-1))).toEqual(expected)
})
