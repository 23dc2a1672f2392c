import type { GeoJSONSourceSpecification, StyleSpecification, VectorSourceSpecification } from 'maplibre-gl'
import type { LonLat } from '../logic/geo'
import { MODES } from '../logic/story'
import { STREET_COLOURS } from '../streets/colours'
import type { StreetMaps } from '../streets/maps'
import { besideStreets, streetStyle } from '../streets/style'
import { LABEL_GAP, type Side } from './labels'
import { MODE_LINES, STOPS } from './modes'
import { AREA, type Disc, type Line, type Marks, maxZoomOf, type Scene, type Tiles, valueOf, type Way } from './scene'
import { worldFile } from './world'

type Layer = Record<string, unknown>
const FONT = ['Inter Variable']
/** Name of an empty picture of 20 × 20 pixels. */
export const ROOM = 'room'
const LABEL_SIZE = 13
const ROUND = { 'line-cap': 'round', 'line-join': 'round' }

const collection = (features: unknown[]): GeoJSONSourceSpecification => ({ type: 'geojson', data: { type: 'FeatureCollection', features } as never })
const feature = (type: string, coordinates: unknown, properties: Record<string, unknown>) => ({ type: 'Feature', properties, geometry: { type, coordinates } })

/** The changeable parts of a scene as GeoJSON, by the name of their source. */
export const SOURCES: { [name: string]: (s: Scene) => GeoJSONSourceSpecification } = {
  areas: (s) => collection(s.areas.map((rings) => feature('Polygon', rings, {}))),
  lines: (s) => collection(s.lines.map((l: Line) => feature('LineString', l.path, { colour: valueOf(l.colour), width: l.width, opacity: l.opacity }))),
  ways: (s) => collection([
    ...s.ways.map((w: Way) => feature('LineString', w.path, { mode: w.mode, thin: w.thin })),
    ...s.ends.map((at: LonLat) => feature('Point', at, {})),
  ]),
  discs: (s) => collection(s.discs.map((d: Disc) => feature('Point', d.at, { id: d.id, radius: d.radius, colour: valueOf(d.colour), opacity: d.opacity ?? 1, rim: d.isRimless ? 0 : 2 }))),
  marks: (s) => collection(marks(s.marks)),
}

/** The point of a label's text that faces its disc. */
const ANCHORS: Record<Side, string> = {
  right: 'left', left: 'right', below: 'top', above: 'bottom', 'above-right': 'bottom-left', 'below-right': 'top-left', 'above-left': 'bottom-right', 'below-left': 'top-right',
}

/** The source `labels`: the names of those discs that have a side, and the covers that clear other names away. */
export const labelSource = (discs: Disc[], sideOf: (id: string) => Side | undefined, covers: Scene['covers'] = []): GeoJSONSourceSpecification =>
  collection(discs.flatMap((d) => {
    const side = sideOf(d.id)
    return side ? [feature('Point', d.at, { id: d.id, name: d.name, anchor: ANCHORS[side], offset: (d.radius + LABEL_GAP) / LABEL_SIZE })] : []
  }).concat(covers.filter((c) => c.clearsNames).map((c) => feature('Point', c.at, { scale: c.size / 20, shift: c.offset.map((pixels) => (pixels * 20) / c.size) }))))

const marks = (m: Marks): unknown[] => [
  ...m.lines.map((l) => feature('LineString', l, {})),
  ...m.rings.map((r) => feature('Point', r.at, { radius: r.radius })),
]

/** Which part of a scene each source shows: it is made again only when this is another object. */
export const PART: Record<string, (s: Scene) => unknown> = { areas: (s) => s.areas, lines: (s) => s.lines, ways: (s) => s.ways, discs: (s) => s.discs, marks: (s) => s.marks }

const world = (id: string, type: string, layer: string, paint: Layer, rest: Layer = {}): Layer => ({ id, type, source: 'world', 'source-layer': layer, paint, ...rest })

/** Names of towns in the quiet colour of the map. */
function worldNames(all: StreetMaps): Layer[] {
  const name = (id: string, kinds: string[], size: unknown, rest: Layer = {}) =>
    world(id, 'symbol', 'place', { 'text-color': valueOf('--name'), 'text-halo-color': valueOf('--ground'), 'text-halo-width': 1.4 }, {
      filter: ['all', ['in', ['get', 'k'], ['literal', kinds]], ['<=', ['get', 'minz'], ['+', ['zoom'], 0.01]]],
      layout: { 'text-field': ['get', 'n'], 'text-font': FONT, 'text-size': size, 'text-padding': 12, 'text-max-width': 8, 'symbol-sort-key': ['get', 'minz'] },
      ...rest,
    })
  const beside = (layer: Layer, kind: 'quarter' | 'town') => besideStreets(layer as never, kind, all) as unknown as Layer
  return [beside(name('name-quarter', ['quarter'], 12, { minzoom: 11 }), 'quarter'), beside(name('name-town', ['city', 'capital'], 13, { minzoom: 4 }), 'town')]
}

/** The eight kinds of lines. */
function ways(): Layer[] {
  const text = valueOf('--text')
  const ground = valueOf('--ground')
  const line = (id: string, mode: string, width: unknown, more: Layer, layout: Layer = {}): Layer => ({
    id, type: 'line', source: 'ways', layout, filter: ['==', ['get', 'mode'], mode], paint: { 'line-color': text, 'line-width': width, ...more },
  })
  return [
    { id: 'way-edge', type: 'line', source: 'ways', layout: ROUND, filter: ['!=', ['get', 'mode'], 'plane'], paint: { 'line-color': ground, 'line-width': 7 } },
    ...MODES.flatMap((mode) => {
      const kind = MODE_LINES[mode]
      const width = ['case', ['get', 'thin'], kind.width * 0.6, kind.width]
      return [
        line(`way-${mode}`, mode, width, kind.dash ? { 'line-dasharray': kind.dash } : {}, kind.round ? ROUND : {}),
        ...(kind.inner ? [line(`way-${mode}-inner`, mode, kind.inner, { 'line-color': ground }, ROUND)] : []),
        ...(kind.stops ? [line(`way-${mode}-stops`, mode, 6, { 'line-dasharray': STOPS }, ROUND)] : []),
      ]
    }),
    { id: 'way-end', type: 'circle', source: 'ways', filter: ['==', ['geometry-type'], 'Point'], paint: { 'circle-radius': 4, 'circle-color': ground, 'circle-stroke-width': 1.5, 'circle-stroke-color': text } },
  ]
}

/** `wayWidth` as an expression. */
const WAY_WIDTH = ['min', 7, ['+', 1.1, ['*', 5.9, ['sqrt', ['min', 1, ['/', ['-', ['get', 'n'], 1], 399]]]]]]

/** A colour between two others, each as #rrggbb. @param share of the second one, 0 to 1 */
function mixed(a: string, b: string, share: number): string {
  const channel = (hex: string, i: number) => Number.parseInt(hex.slice(2 * i + 1, 2 * i + 3), 16)
  return `rgb(${[0, 1, 2].map((i) => Math.round(channel(a, i) + (channel(b, i) - channel(a, i)) * share)).join(',')})`
}

/** The colour of the town of a way, mixed with the ground. */
const townColour = (share: number): unknown[] => {
  const ground = valueOf('--ground')
  return ['match', ['get', 'hue'], ...Array.from({ length: 10 }, (_, i) => [i, mixed(ground, valueOf(`--town${i}`), share)]).flat(), valueOf('--dim')]
}

/** The ways of a whole life in the colours of towns, or the days on which one passed. */
function tiles(t: Tiles): Layer[] {
  const of = (id: string, type: string, layer: string, paint: Layer, rest: Layer = {}): Layer => ({ id, type, source: 'tiles', 'source-layer': layer, paint, ...rest })
  if (t.show === 'days') {
    const colour = ['step', ['get', 'days'], valueOf('--days1'), 3, valueOf('--days2'), 10, valueOf('--days3'), 30, valueOf('--days4'), 100, valueOf('--days5')]
    return [of('days', 'fill', 'days', { 'fill-color': colour, 'fill-antialias': false })]
  }
  if (t.show === 'points') {
    const colour = ['step', ['get', 'n'], valueOf('--days2'), 10, valueOf('--days3'), 100, valueOf('--days4'), 1000, valueOf('--days5')]
    return [of('points', 'circle', 'cells', { 'circle-color': colour, 'circle-radius': ['interpolate', ['linear'], ['zoom'], 0, 1.6, 13, 1.8, 16, 3] }, { layout: { 'circle-sort-key': ['get', 'n'] } })]
  }
  const isPlane = ['==', ['get', 'mode'], 'plane']
  const byZoom = (width: unknown) => ['interpolate', ['linear'], ['zoom'], 4, ['*', 0.55, width], 9, ['*', 0.7, width], 13, width, 15, ['*', 1.25, width]]
  // Opaque colours: where transparent lines join, one would see dots.
  const [few, some, many] = t.isOfPlace ? [0.25, 0.4, 0.55] : [0.4, 0.7, 1]
  const colour = t.faint ? townColour(0.3) : ['interpolate', ['linear'], ['ln', ['get', 'n']], 0, townColour(few), 2.3, townColour(some), 4.1, townColour(many)]
  const opacity = ['interpolate', ['linear'], ['zoom'], 7, 1, 10, 0]
  return [
    ...(t.isOfPlace ? [] : [of('tile-plane', 'line', 'ways', { 'line-color': townColour(0.75), 'line-width': ['*', 0.6, WAY_WIDTH], 'line-opacity': opacity }, { filter: isPlane, layout: ROUND })]),
    of('tile-way', 'line', 'ways', { 'line-color': colour, 'line-width': t.faint ? 0.8 : byZoom(WAY_WIDTH) }, { filter: ['!', isPlane], layout: { ...ROUND, 'line-sort-key': ['get', 'n'] } }),
  ]
}

const tileSource = (t: Tiles): VectorSourceSpecification => ({ type: 'vector', tiles: [t.url], maxzoom: maxZoomOf(t) })

function discs(): Layer[] {
  const [text, ground] = [valueOf('--text'), valueOf('--ground')]
  return [
    { id: 'marks-line', type: 'line', source: 'marks', layout: ROUND, filter: ['==', ['geometry-type'], 'LineString'], paint: { 'line-color': text, 'line-width': 2 } },
    { id: 'disc', type: 'circle', source: 'discs', layout: { 'circle-sort-key': ['-', ['get', 'radius']] }, paint: { 'circle-color': ['get', 'colour'], 'circle-radius': ['get', 'radius'], 'circle-opacity': ['get', 'opacity'], 'circle-stroke-width': ['get', 'rim'], 'circle-stroke-color': ground, 'circle-stroke-opacity': ['get', 'opacity'] } },
    { id: 'marks-ring', type: 'circle', source: 'marks', filter: ['==', ['geometry-type'], 'Point'], paint: { 'circle-opacity': 0, 'circle-radius': ['get', 'radius'], 'circle-stroke-width': 2, 'circle-stroke-color': text } },
    {
      id: 'disc-name', type: 'symbol', source: 'labels', filter: ['has', 'name'],
      layout: {
        'text-field': ['get', 'name'], 'text-font': FONT, 'text-size': LABEL_SIZE, 'text-max-width': 100, 'text-allow-overlap': true,
        'text-anchor': ['get', 'anchor'], 'text-radial-offset': ['get', 'offset'],
      },
      paint: { 'text-color': text, 'text-halo-color': ground, 'text-halo-width': 2 },
    },
    // An unseen picture as large as each disc, so that the names of the world keep clear of all of them. MapLibre places the last layer first.
    { id: 'cover-room', type: 'symbol', source: 'labels', filter: ['has', 'scale'], layout: { 'icon-image': ROOM, 'icon-size': ['get', 'scale'], 'icon-offset': ['get', 'shift'], 'icon-allow-overlap': true } },
    { id: 'disc-room', type: 'symbol', source: 'discs', layout: { 'icon-image': ROOM, 'icon-size': ['/', ['get', 'radius'], 10], 'icon-allow-overlap': true, 'icon-padding': 0 } },
  ]
}

/** The world on the same paper as the page, and the scene upon it. The land is drawn before everything else. */
export function styleOf(scene: Scene): StyleSpecification {
  const c = valueOf
  const all = scene.streets ?? { maps: [] }
  const streets = streetStyle(all, STREET_COLOURS[scene.theme])
  const sources = Object.fromEntries(Object.entries(SOURCES).map(([name, source]) => [name, source(scene)]))
  const layers: Layer[] = [
    { id: 'water', type: 'background', paint: { 'background-color': c('--water') } },
    world('land', 'fill', 'land', { 'fill-color': c('--ground'), 'fill-antialias': false }),
    world('coast', 'line', 'land', { 'line-color': c('--coast'), 'line-width': 1 }),
    world('lakes', 'fill', 'water', { 'fill-color': c('--water') }),
    world('countries', 'line', 'border', { 'line-color': c('--border'), 'line-width': 0.8 }, { filter: ['==', ['get', 'admin'], 2] }),
    ...(streets.layers as never[]),
    ...(scene.tiles ? tiles(scene.tiles) : []),
    { id: 'area', type: 'fill', source: 'areas', paint: { 'fill-color': c(AREA.colour), 'fill-opacity': AREA.opacity } },
    { id: 'area-edge', type: 'line', source: 'areas', layout: ROUND, paint: { 'line-color': c(AREA.colour), 'line-width': 1.2 } },
    { id: 'line', type: 'line', source: 'lines', layout: ROUND, paint: { 'line-color': ['get', 'colour'], 'line-width': ['get', 'width'], 'line-opacity': ['get', 'opacity'] } },
    ...ways(),
    ...(streets.labels as never[]),
    ...(scene.names ? worldNames(all) : []),
    ...discs(),
  ]
  return { version: 8, sources: { world: { type: 'vector', url: `pmtiles://${worldFile.source.getKey()}` }, ...streets.sources, ...(scene.tiles && { tiles: tileSource(scene.tiles) }), ...sources, labels: collection([]) }, layers: layers as never }
}
