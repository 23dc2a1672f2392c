import type { ShardRegion } from '../api/shards'
import capitals from './capitals.json'
import { boundsOf, type LonLat, toWorld, viewOf } from './geo'
import { locale } from '../words/locale'
import { country } from './titles'
import type { View } from './url'

const CAPITALS: Record<string, number[]> = capitals
const MAX_ZOOM = 6
const PADDING = 32

/** Countries with their names, in the alphabetical order of the page's language. By default, all that are inhabited. */
export const namedCountries = (codes: string[] = Object.keys(CAPITALS)): { code: string; name: string }[] =>
  codes.map((code) => ({ code, name: country(code) })).sort((a, b) => a.name.localeCompare(b.name, locale.tag))

/** Where a country is marked. The world map has no shapes of single countries. */
export const capitalOf = (code: string): LonLat | undefined => CAPITALS[code] as LonLat | undefined

/** The polygons of a region as an SVG path, on a world that is 1 wide. */
export const outlineOf = ({ area }: ShardRegion): string => (area?.coordinates ?? []).flat().map((ring) => `M${ring.map(toWorld).join(' ')}Z`).join('')

/** The view that shows all regions. Its zoom is negative if they are wider than a small map at zoom 0. */
export function viewOfRegions(regions: ShardRegion[], width: number, height: number): View {
  const positions = regions.flatMap(({ countries, area }) => [...countries.map(capitalOf).filter((at) => at !== undefined), ...(area?.coordinates.flat(2) ?? [])])
  // viewOf stops at zoom 0, so it gets a map that is two zoom levels larger.
  const pad = 4 * PADDING
  const view = viewOf(boundsOf(positions) ?? [-180, -60, 180, 75], 4 * width, 4 * height, { top: pad, right: pad, bottom: pad, left: pad }, MAX_ZOOM + 2)
  return { ...view, zoom: view.zoom - 2 }
}
