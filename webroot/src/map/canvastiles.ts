import { VectorTile } from '@mapbox/vector-tile'
import { PbfReader } from 'pbf'
import { toWorld, worldSize } from '../logic/geo'
import type { View } from '../logic/url'
import { credentials } from './credentials'
import { maxZoomOf, type Tiles } from './scene'
import { worldFile } from './world'

/** A tile and its square on the screen, in pixels. `tile` is undefined if it is empty or failed to load. */
export interface PlacedTile {
  tile: VectorTile | undefined
  x: number
  y: number
  size: number
}

const MAX_WORLD_ZOOM = 7
const MAX_TILES = 400

/** Loads the tiles of basemap and data for the canvas map and caches them in memory. */
export class CanvasTiles {
  readonly #cache = new Map<string, Promise<VectorTile | undefined>>()

  constructor(private readonly onfailure: () => void) {}

  world(view: View, w: number, h: number): Promise<PlacedTile[]> {
    return this.#visible(view, w, h, MAX_WORLD_ZOOM, (x, y, z) => this.#load(`world/${z}/${x}/${y}`, async () => (await worldFile.getZxy(z, x, y))?.data))
  }

  data(view: View, w: number, h: number, tiles: Tiles): Promise<PlacedTile[]> {
    return this.#visible(view, w, h, maxZoomOf(tiles), (x, y, z) => {
      const url = tiles.url.replace('{z}', String(z)).replace('{x}', String(x)).replace('{y}', String(y))
      return this.#load(url, async () => {
        const r = credentials.observe(await fetch(url, { headers: credentials.headers() }))
        if (!r.ok) throw new Error(String(r.status))
        return r.status === 204 ? undefined : r.arrayBuffer()
      })
    })
  }

  /** Drops the data tiles from the cache. Those of the basemap never change. */
  dropData(): void {
    for (const key of this.#cache.keys()) if (!key.startsWith('world/')) this.#cache.delete(key)
  }

  #load(key: string, load: () => Promise<ArrayBuffer | undefined>): Promise<VectorTile | undefined> {
    const known = this.#cache.get(key)
    if (known) return known
    const tile = load()
      .then((b) => (b?.byteLength ? new VectorTile(new PbfReader(new Uint8Array(b))) : undefined))
      .catch(() => {
        this.#cache.delete(key)
        this.onfailure()
        return undefined
      })
    this.#cache.set(key, tile)
    const oldest = this.#cache.keys().next().value
    if (this.#cache.size > MAX_TILES && oldest !== undefined) this.#cache.delete(oldest)
    return tile
  }

  #visible(view: View, w: number, h: number, maxZoom: number, load: (x: number, y: number, z: number) => Promise<VectorTile | undefined>): Promise<PlacedTile[]> {
    const z = Math.max(0, Math.min(maxZoom, Math.floor(view.zoom)))
    const n = 2 ** z
    const size = worldSize(view.zoom) / n
    const [cx, cy] = toWorld([view.lon, view.lat])
    const [x0, x1] = [Math.floor(cx * n - w / 2 / size), Math.floor(cx * n + w / 2 / size)]
    const [y0, y1] = [Math.max(0, Math.floor(cy * n - h / 2 / size)), Math.min(n - 1, Math.floor(cy * n + h / 2 / size))]
    const all: Promise<PlacedTile>[] = []
    for (let x = x0; x <= x1; x++) {
      for (let y = y0; y <= y1; y++) {
        const at = { x: w / 2 + (x - cx * n) * size, y: h / 2 + (y - cy * n) * size, size }
        all.push(load(((x % n) + n) % n, y, z).then((tile) => ({ tile, ...at })))
      }
    }
    return Promise.all(all)
  }
}
