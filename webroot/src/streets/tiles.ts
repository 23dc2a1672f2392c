import { type AddProtocolAction, AJAXError } from 'maplibre-gl'
import { FetchSource, PMTiles } from 'pmtiles'
import { SHARED_MAP, type ShownMap } from './maps'

/** Name of the protocol to give to `addProtocol` of MapLibre. */
export const STREETS = 'streets'

/** Layer that every vector tile gets here: its whole square. So a map covers what is below it exactly where it has tiles. */
export const GROUND = 'ground'

const TILE_SERVER = '/api/tile-server/'

/** URL template of the tiles of a map, or of a tile server by its address in the lake. */
export const tilesOf = (from: ShownMap | string): string =>
  `${STREETS}://${typeof from === 'string' ? from : `/api/maps/${encodeURIComponent(from.name)}/{z}/{x}/{y}`}`

/** A layer of a vector tile with one square, a little larger than the tile, so that no seam is seen. */
const groundLayer = (): Uint8Array => {
  const [extent, buffer] = [4096, 64]
  const varint = (n: number): number[] => (n < 128 ? [n] : [(n & 127) | 128, ...varint(n >> 7)])
  const zigzag = (n: number) => varint((n << 1) ^ (n >> 31))
  const field = (tag: number, bytes: number[]) => [(tag << 3) | 2, ...varint(bytes.length), ...bytes]
  const side = extent + 2 * buffer
  const moves = [[-buffer, -buffer], [side, 0], [0, side], [-side, 0]].map((move) => move.flatMap(zigzag))
  const [moveTo, lineTo, close] = [(1 << 3) | 1, (3 << 3) | 2, (1 << 3) | 7]
  const geometry = [moveTo, ...moves[0]!, lineTo, ...moves.slice(1).flat(), close]
  const polygon = [(3 << 3) | 0, 3, ...field(4, geometry)]
  const layer = [(15 << 3) | 0, 2, ...field(1, [...new TextEncoder().encode(GROUND)]), ...field(2, polygon), (5 << 3) | 0, ...varint(extent)]
  return Uint8Array.from(field(3, layer))
}

/** With this status, MapLibre shows the tile of a lower zoom instead. */
const noTile = (url: string) => new AJAXError(404, 'No tile', url, new Blob())

const SQUARE = groundLayer()

/** Layers of a tile simply follow each other, so one more can be appended. */
function withGround(tile: ArrayBuffer): Uint8Array {
  const whole = new Uint8Array(tile.byteLength + SQUARE.length)
  whole.set(new Uint8Array(tile))
  whole.set(SQUARE, tile.byteLength)
  return whole
}

/**
 * The protocol by which MapLibre gets the tiles of street maps and of the tile server from the lake. `headers` are those of
 * every request to the lake.
 */
export function streetTiles(lake: string, headers: () => Record<string, string>): AddProtocolAction {
  const archives = new Map<string, PMTiles>()

  class LakeFile extends FetchSource {
    override getBytes(...request: Parameters<FetchSource['getBytes']>) {
      this.setHeaders(new Headers(headers()))
      return super.getBytes(...request)
    }
  }

  const archive = (path: string): PMTiles => {
    const known = archives.get(path) ?? new PMTiles(new LakeFile(lake + path))
    archives.set(path, known)
    return known
  }

  const ofServer = async (path: string, signal: AbortSignal) => {
    const answer = await fetch(lake + path, { headers: headers(), signal })
    if (!answer.ok) throw new AJAXError(answer.status, answer.statusText, path, await answer.blob())
    if (answer.status === 204) throw noTile(path)
    const tile = await answer.arrayBuffer()
    return { data: answer.headers.get('content-type')?.startsWith('image/') ? tile : withGround(tile) }
  }

  return async ({ url }, { signal }) => {
    const path = url.slice(`${STREETS}://`.length)
    if (path.startsWith(TILE_SERVER) || path.startsWith(SHARED_MAP)) return ofServer(path, signal)
    const [, file, z, x, y] = /^(.+)\/(\d+)\/(\d+)\/(\d+)$/.exec(path) ?? []
    if (!file) throw new Error(`${url} is no tile.`)
    const tile = await archive(file).getZxy(Number(z), Number(x), Number(y), signal)
    if (!tile) throw noTile(url)
    return { data: withGround(tile.data) }
  }
}
