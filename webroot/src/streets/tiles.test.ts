import { VectorTile } from '@mapbox/vector-tile'
import { PbfReader } from 'pbf'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import town from '../../../modules/web/src/test/resources/datapunk/lake/web/streets/town-protomaps.pmtiles?url&inline'
import { GROUND, streetTiles } from './tiles'

const keys = new Set<string | null>()

/** Answers as the lake does. */
const lake = (file: ArrayBuffer) => async (url: string, init: RequestInit) => {
  const headers = new Headers(init.headers)
  keys.add(headers.get('authorization'))
  const [, first, last] = /bytes=(\d+)-(\d+)/.exec(headers.get('range') ?? '') ?? []
  if (url === 'http://lake/api/maps/My%20town.pmtiles') return new Response(file.slice(Number(first), Number(last) + 1), { status: 206 })
  if (url === 'http://lake/api/shared/map/9/0/0') return new Response(null, { status: 204 })
  return url === 'http://lake/api/tile-server/1/0/0?v=1' ? new Response() : new Response('', { status: 404 })
}
beforeEach(async () => void vi.stubGlobal('fetch', lake(await (await fetch(town)).arrayBuffer())))
afterEach(() => void vi.unstubAllGlobals())

const get = async (path: string) => {
  const tiles = streetTiles('http://lake', () => ({ authorization: 'Bearer secret' }))
  return (await tiles({ url: `streets://${path}` }, new AbortController())).data as Uint8Array<ArrayBuffer>
}

test('a tile of a file comes with its ground, and with the secret of the session', async () => {
  const { layers } = new VectorTile(new PbfReader(await get('/api/maps/My%20town.pmtiles/14/8900/5580')))
  expect(Object.keys(layers)).toEqual(expect.arrayContaining(['roads', 'buildings', GROUND]))
  expect(layers[GROUND]!.feature(0).loadGeometry()[0]).toMatchObject([
    { x: -64, y: -64 }, { x: 4160, y: -64 }, { x: 4160, y: 4160 }, { x: -64, y: 4160 }, { x: -64, y: -64 },
  ])
  expect([...keys]).toEqual(['Bearer secret'])
})
test('a tile of the tile server has its ground too', async () => {
  expect(Object.keys(new VectorTile(new PbfReader(await get('/api/tile-server/1/0/0?v=1'))).layers)).toEqual([GROUND])
})
test('a missing tile is told in the way that lets MapLibre enlarge another one', async () => {
  await expect(get('/api/maps/My%20town.pmtiles/14/0/0')).rejects.toMatchObject({ status: 404 })
  await expect(get('/api/tile-server/9/0/0?v=1')).rejects.toMatchObject({ status: 404 })
  await expect(get('/api/shared/map/9/0/0')).rejects.toMatchObject({ status: 404 })
})
