import type { FilterSpecification, LayerSpecification, SourceSpecification, SymbolLayerSpecification } from 'maplibre-gl'
import type { StreetColours } from './colours'
import { isShown, type Schema, type ShownMap, STREETS_FROM, type StreetMaps, type TileServer, tilesAround } from './maps'
import { type Expression, SCHEMAS } from './schemas'
import { GROUND, tilesOf } from './tiles'

const FONT = ['Inter Variable']
/** Vector tile servers do not say where they end. All of them have this zoom; beyond it the tiles are enlarged. */
const SERVER_ZOOM = 14
const PICTURE_ZOOM = 19

/** What to add to a MapLibre style. */
interface StreetStyle {
  sources: Record<string, SourceSpecification>
  /** To draw over land, water and borders of the world, and below everything of the person. */
  layers: LayerSpecification[]
  /** To draw over the person's ways, and below the names of towns. */
  labels: LayerSpecification[]
}

/** From the lowest to the highest. All maps draw one of them before any draws the next, so that neighbours fit together. */
const DEPTHS = ['pictures', 'ground', 'use', 'coast', 'water', 'waterway', 'building', 'path', 'roadEdge', 'rail', 'road', 'border', 'label'] as const
type Depth = (typeof DEPTHS)[number]
type Drawn = [Depth, LayerSpecification]

const byZoom = (...stops: unknown[]): Expression => ['interpolate', ['exponential', 1.5], ['zoom'], ...stops]

/** A value for each rank of road, from service roads to motorways. */
const byRank = (rank: Expression, ...values: [number, number, number, number, number]): Expression => [
  'match', rank, 5, values[4], 4, values[3], 3, values[2], 2, values[1], values[0],
]

/** Width of roads in pixels. `edge` is added to it. */
const roadWidth = (rank: Expression, edge: number): Expression => {
  const at = (...widths: [number, number, number, number, number]) => byRank(rank, ...(widths.map((w) => (w === 0 ? 0 : w + edge)) as typeof widths))
  return byZoom(
    8, byRank(rank, 0, 0, 0, 0.7, 1.4),
    11, byRank(rank, 0, 0, 0.8, 1.3, 2.2),
    12, byRank(rank, 0, 0.4, 1.2, 1.8, 2.6),
    13, at(0, 0.9, 1.8, 2.6, 3.4),
    15, at(1.6, 4, 5.5, 6.5, 7.5),
    18, at(8, 18, 22, 24, 26),
  )
}

function vectorLayers(source: string, schema: Schema, c: StreetColours): Drawn[] {
  const s = SCHEMAS[schema]
  const layer = (depth: Depth, name: string, from: { layer: string; filter?: Expression }, rest: Record<string, unknown>): Drawn => [
    depth,
    {
      id: `${source}-${schema}-${name}`,
      source,
      'source-layer': from.layer,
      minzoom: STREETS_FROM,
      ...(from.filter && { filter: from.filter }),
      ...rest,
    } as unknown as LayerSpecification,
  ]
  const fill = (depth: Depth, name: string, from: { layer: string; filter?: Expression }, paint: Record<string, unknown>, rest = {}) =>
    layer(depth, name, from, { type: 'fill', paint, ...rest })
  const line = (depth: Depth, name: string, from: { layer: string; filter?: Expression }, paint: Record<string, unknown>, rest = {}) =>
    layer(depth, name, from, { type: 'line', layout: { 'line-join': 'round', 'line-cap': 'round' }, paint, ...rest })
  const label = (name: string, from: { layer: string; filter?: Expression }, size: unknown, minzoom: number, layout = {}, colour = c.name, rest = {}) =>
    layer('label', name, from, {
      type: 'symbol',
      minzoom,
      layout: { 'text-field': ['get', 'name'], 'text-font': FONT, 'text-size': size, 'text-padding': 6, 'text-max-width': 8, ...layout },
      paint: { 'text-color': colour, 'text-halo-color': c.land, 'text-halo-width': 1.4, 'text-halo-blur': 0.4 },
      ...rest,
    })
  const versions = (name: string, what: keyof NonNullable<typeof s.older>) => [[name, s[what]] as const, ...(s.older ? [[`${name}-older`, s.older[what]] as const] : [])]
  const alongLine = { 'symbol-placement': 'line', 'text-max-angle': 30, 'symbol-spacing': 400 }

  const uses = s.grounds.map(({ layer: from, kind, kinds }) => {
    const known = Object.entries(kinds).filter(([, names]) => names.length > 0) as [keyof typeof kinds, string[]][]
    const match = (values: unknown[]) => ['match', kind, ...known.flatMap(([, names], i) => [names, values[i]]), values.at(-1)]
    return fill(
      'use', from,
      { layer: from, filter: ['in', kind, ['literal', known.flatMap(([, names]) => names)]] },
      { 'fill-color': match(known.map(([use]) => c[use])), 'fill-antialias': false },
      { layout: { 'fill-sort-key': match(known.map((_, i) => i)) } },
    )
  })
  return [
    fill('ground', 'ground', { layer: GROUND }, { 'fill-color': c.land, 'fill-antialias': false }),
    ...uses,
    // The water covers the inner half, so only the shore stays, and no seam between two pieces of the sea.
    line('coast', 'coast', s.water, { 'line-color': c.coast, 'line-width': byZoom(8, 1.2, 16, 2) }),
    fill('water', 'water', s.water, { 'fill-color': c.water, 'fill-antialias': false }),
    ...versions('waterway', 'waterway').map(([name, from]) => line('waterway', name, from, { 'line-color': c.water, 'line-width': byZoom(9, 0.8, 13, 1.6, 18, 8) })),
    fill('building', 'building', s.building, { 'fill-color': c.building }, { minzoom: 14 }),
    line('path', 'path', s.path, { 'line-color': c.path, 'line-width': byZoom(14, 0.8, 18, 2.4), 'line-dasharray': [1.5, 2] }, { minzoom: 14 }),
    ...versions('runway', 'runway').map(([name, from]) => line('roadEdge', name, from, { 'line-color': c.roadEdge, 'line-width': byZoom(10, 1, 14, 8, 18, 60) }, { minzoom: 10 })),
    line('roadEdge', 'road-edge', s.road, { 'line-color': byZoom(11, c.farRoad, 14, c.roadEdge), 'line-width': roadWidth(s.road.rank, 1.6) }),
    ...versions('rail', 'rail').map(([name, from]) => line('rail', name, from, { 'line-color': c.rail, 'line-width': byZoom(9, 0.7, 14, 1.2, 18, 3) }, { minzoom: 9 })),
    line('road', 'road', s.road, { 'line-color': c.road, 'line-width': roadWidth(s.road.rank, 0) }, { minzoom: 13, layout: { 'line-join': 'round', 'line-cap': 'round', 'line-sort-key': s.road.rank } }),
    line('border', 'region', s.region, { 'line-color': c.region, 'line-width': byZoom(8, 1, 14, 1.6) }),
    line('border', 'border', s.border, { 'line-color': c.border, 'line-width': byZoom(8, 1.2, 14, 2) }),
    // The dot is part of the label, so that both give way to other labels together.
    label('venue', s.venue, 10.5, 15.5, { 'text-field': ['concat', '•\n', ['get', 'name']], 'text-anchor': 'top', 'text-offset': [0, -0.6] }),
    label('park-name', s.parkName, 11, 14),
    ...versions('waterway-name', 'waterwayName').map(([name, from]) => label(name, from, 11, 12, alongLine, c.waterName)),
    ...versions('water-name', 'waterName').map(([name, from]) => label(name, from, 11, 11, {}, c.waterName)),
    label('street-name', s.streetName, byZoom(13, 10.5, 18, 13), 13, { ...alongLine, 'symbol-sort-key': ['-', 0, s.streetName.rank] }),
    label('place-name', s.placeName, 12, 11, {}, c.name, { maxzoom: 16 }),
  ]
}

/** `sparse`: where a tile is missing, MapLibre enlarges that of a lower zoom. So streets do not break off where a map ends. */
const vectorSource = (tiles: string, minzoom: number, maxzoom: number, rest = {}): SourceSpecification =>
  ({ type: 'vector', tiles: [tiles], minzoom, maxzoom, sparse: true, ...rest }) as SourceSpecification

function mapSource(map: ShownMap, besidePictures: boolean): SourceSpecification {
  const minZoom = Math.max(STREETS_FROM, map.minZoom)
  if (!besidePictures) return vectorSource(tilesOf(map), minZoom, map.maxZoom, { bounds: tilesAround(map.bounds, minZoom) })
  // Pictures show the land around better. So the map begins at the zoom where its tiles are no larger than itself.
  const [west, , east] = map.bounds
  const ownZoom = Math.min(Math.max(minZoom, Math.ceil(Math.log2(360 / (east - west)))), map.maxZoom)
  return vectorSource(tilesOf(map), ownZoom, map.maxZoom, { bounds: map.bounds, sparse: false })
}

const serverSource = ({ kind, tiles, maxZoom }: TileServer): SourceSpecification =>
  kind === 'vector'
    ? vectorSource(tilesOf(tiles), STREETS_FROM, maxZoom ?? SERVER_ZOOM)
    : { type: 'raster', tiles: [tilesOf(tiles)], maxzoom: maxZoom ?? PICTURE_ZOOM, tileSize: 256 }

const pictureLayer = (source: string, c: StreetColours): Drawn => [
  'pictures',
  {
    id: `${source}-pictures`,
    type: 'raster',
    source,
    minzoom: STREETS_FROM,
    paint:
      c.pictures === 'dark'
        ? { 'raster-brightness-min': 0.85, 'raster-brightness-max': 0.07, 'raster-saturation': -0.8, 'raster-hue-rotate': 180 }
        : { 'raster-brightness-min': 0.2, 'raster-saturation': -0.6, 'raster-contrast': -0.1 },
  },
]

/**
 * Sources and layers of all street maps and of the tile server. MapLibre gets their tiles by a protocol, which must be added
 * once: `addProtocol(STREETS, streetTiles(location.origin, headers))`.
 */
export function streetStyle({ maps, server }: StreetMaps, colours: StreetColours): StreetStyle {
  const sources: Record<string, SourceSpecification> = {}
  const drawn: Drawn[] = []
  if (server) {
    sources['tile-server'] = serverSource(server)
    if (server.kind === 'raster') drawn.push(pictureLayer('tile-server', colours))
    // Nothing tells the schema of a server. Each set of layers finds only what is its own.
    else for (const schema of Object.keys(SCHEMAS) as Schema[]) drawn.push(...vectorLayers('tile-server', schema, colours))
  }
  for (const map of maps.filter(isShown)) {
    const source = `streets-${map.name}`
    sources[source] = mapSource(map, server?.kind === 'raster')
    drawn.push(...vectorLayers(source, map.schema, colours))
  }
  const at = (depth: Depth) => drawn.filter(([d]) => d === depth).map(([, layer]) => layer)
  return { sources, layers: DEPTHS.slice(0, -1).flatMap(at), labels: at('label') }
}

/**
 * A layer of names of the world's map, without those that the street maps bring themselves. `kind` says what it names: street
 * maps have quarters and villages, but leave towns and all above to the world. Only pictures have every name in them.
 */
export function besideStreets(names: SymbolLayerSpecification, kind: 'town' | 'quarter', { maps, server }: StreetMaps): SymbolLayerSpecification {
  const only = (filter: Expression) => ({ ...names, filter: ['all', names.filter ?? true, filter] as unknown as FilterSpecification })
  if (server?.kind === 'raster' || (server && kind === 'quarter')) return only(['<', ['zoom'], STREETS_FROM])
  const areas = maps.filter(isShown).map(({ bounds: [west, south, east, north] }) => [[[west, south], [east, south], [east, north], [west, north], [west, south]]])
  return kind === 'town' || areas.length === 0 ? names : only(['!', ['within', { type: 'MultiPolygon', coordinates: areas }]])
}
