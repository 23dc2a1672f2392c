import type { Schema } from './maps'

/** An expression of a MapLibre style. */
export type Expression = unknown[]

/** Features of one layer of the tiles. */
interface Features {
  layer: string
  filter: Expression
}

type Ground = 'built' | 'sand' | 'park' | 'wood'

/** Where the things of a street map are in the tiles of one schema. */
interface SchemaFeatures {
  /** Kinds of ground by layer, the lowest layer first. `kind` is the property that tells it. */
  grounds: { layer: string; kind: Expression; kinds: Record<Ground, string[]> }[]
  water: Features
  waterway: Features
  building: Features
  runway: Features
  rail: Features
  path: Features
  /** Roads for cars. `rank` is 5 for motorways, 4 and 3 for main roads, 2 for streets, 1 for service roads. */
  road: Features & { rank: Expression }
  border: Features
  region: Features
  streetName: Features & { rank: Expression }
  waterName: Features
  waterwayName: Features
  parkName: Features
  venue: Features
  placeName: Features
  /** Where an older version of the schema has things in layers of their own. */
  older?: Record<'waterway' | 'waterwayName' | 'waterName' | 'runway' | 'rail', Features>
}

const get = (name: string): Expression => ['get', name]
const within = (value: Expression, names: string[]): Expression => ['in', value, ['literal', names]]
const all = (...filters: Expression[]): Expression => ['all', ...filters]
const not = (filter: Expression): Expression => ['!', filter]
const isA = (type: 'Point' | 'LineString' | 'Polygon'): Expression => ['==', ['geometry-type'], type]

/** Older maps of Protomaps, up to version 3, write "pmap:kind". */
const KIND: Expression = ['coalesce', get('kind'), get('pmap:kind'), '']
const DETAIL: Expression = ['coalesce', get('kind_detail'), get('pmap:kind_detail'), '']
const isWaterway: Expression = within(KIND, ['river', 'stream', 'canal', 'ditch', 'drain'])
const isAboveGround: Expression = ['!=', get('pmap:level'), -1]
const PROTOMAPS_RANK: Expression = [
  'match', KIND,
  'highway', 5,
  'major_road', ['match', DETAIL, ['secondary', 'secondary_link', 'tertiary', 'tertiary_link'], 3, 4],
  'medium_road', 3,
  'minor_road', ['match', DETAIL, 'service', 1, 2],
  0,
]

const CLASS: Expression = ['coalesce', get('class'), '']
const OPENMAPTILES_RANK: Expression = [
  'match', CLASS,
  'motorway', 5,
  ['trunk', 'primary'], 4,
  ['secondary', 'tertiary'], 3,
  ['minor', 'busway', 'raceway'], 2,
  'service', 1,
  0,
]
const isUnderground: Expression = ['==', get('brunnel'), 'tunnel']
const cars = (rank: Expression): Expression => ['>', rank, 0]

const PROTOMAPS_PARKS = ['park', 'garden', 'zoo', 'cemetery', 'forest', 'beach']
const OPENMAPTILES_PARKS = ['park', 'zoo', 'cemetery']
const STREET_FURNITURE = ['entrance', 'subway_entrance', 'gate', 'bus', 'bus_stop', 'bicycle_rental', 'drinking_water', 'information']
/** Parks have labels of their own. */
const isVenue = (kind: Expression, parks: string[]): Expression => all(['has', 'name'], not(within(kind, [...parks, ...STREET_FURNITURE])))

export const SCHEMAS: Record<Schema, SchemaFeatures> = {
  protomaps: {
    grounds: [
      {
        layer: 'landuse',
        kind: KIND,
        kinds: {
          built: ['residential', 'commercial', 'industrial', 'railway', 'aerodrome', 'hospital', 'school', 'kindergarten', 'university', 'college', 'pedestrian', 'pier'],
          sand: ['beach', 'sand'],
          park: ['park', 'garden', 'grass', 'grassland', 'meadow', 'village_green', 'recreation_ground', 'golf_course', 'cemetery', 'allotments', 'pitch', 'playground', 'dog_park', 'zoo', 'scrub'],
          wood: ['wood', 'forest'],
        },
      },
      // Up to version 3.
      { layer: 'natural', kind: KIND, kinds: { built: [], sand: ['sand'], park: ['grass', 'meadow', 'scrub'], wood: ['wood', 'forest'] } },
    ],
    water: { layer: 'water', filter: isA('Polygon') },
    waterway: { layer: 'water', filter: isA('LineString') },
    building: { layer: 'buildings', filter: isA('Polygon') },
    runway: { layer: 'roads', filter: within(KIND, ['aeroway']) },
    rail: { layer: 'roads', filter: all(within(KIND, ['rail']), not(['has', 'is_tunnel']), not(within(DETAIL, ['disused', 'subway']))) },
    path: { layer: 'roads', filter: within(KIND, ['path']) },
    road: { layer: 'roads', filter: all(cars(PROTOMAPS_RANK), not(['has', 'is_tunnel'])), rank: PROTOMAPS_RANK },
    border: { layer: 'boundaries', filter: within(KIND, ['country']) },
    region: { layer: 'boundaries', filter: within(KIND, ['region']) },
    streetName: { layer: 'roads', filter: all(cars(PROTOMAPS_RANK), ['has', 'name']), rank: PROTOMAPS_RANK },
    waterName: { layer: 'water', filter: all(isA('Point'), ['has', 'name']) },
    waterwayName: { layer: 'water', filter: all(isA('LineString'), ['has', 'name']) },
    parkName: { layer: 'pois', filter: within(KIND, PROTOMAPS_PARKS) },
    venue: { layer: 'pois', filter: isVenue(KIND, PROTOMAPS_PARKS) },
    placeName: { layer: 'places', filter: within(DETAIL, ['suburb', 'quarter', 'neighbourhood', 'village', 'hamlet']) },
    older: {
      waterway: { layer: 'physical_line', filter: all(isWaterway, isAboveGround) },
      waterwayName: { layer: 'physical_line', filter: all(isWaterway, ['has', 'name']) },
      waterName: { layer: 'physical_point', filter: all(not(within(KIND, ['peak'])), ['has', 'name']) },
      runway: { layer: 'transit', filter: within(KIND, ['aeroway']) },
      rail: { layer: 'transit', filter: all(within(KIND, ['rail']), isAboveGround, not(within(DETAIL, ['disused', 'subway']))) },
    },
  },
  openmaptiles: {
    grounds: [
      {
        layer: 'landuse',
        kind: CLASS,
        kinds: {
          built: ['residential', 'suburb', 'quarter', 'neighbourhood', 'commercial', 'retail', 'industrial', 'garages', 'railway', 'bus_station', 'hospital', 'school', 'kindergarten', 'university', 'college', 'library'],
          sand: [],
          park: ['cemetery', 'pitch', 'playground', 'zoo', 'theme_park', 'stadium', 'track'],
          wood: [],
        },
      },
      { layer: 'landcover', kind: CLASS, kinds: { built: [], sand: ['sand'], park: ['grass'], wood: ['wood'] } },
    ],
    water: { layer: 'water', filter: not(isUnderground) },
    waterway: { layer: 'waterway', filter: not(isUnderground) },
    building: { layer: 'building', filter: isA('Polygon') },
    runway: { layer: 'aeroway', filter: isA('LineString') },
    rail: { layer: 'transportation', filter: all(within(CLASS, ['rail', 'transit']), not(isUnderground), not(within(['coalesce', get('subclass'), ''], ['subway']))) },
    path: { layer: 'transportation', filter: all(within(CLASS, ['path', 'track']), isA('LineString')) },
    road: { layer: 'transportation', filter: all(cars(OPENMAPTILES_RANK), not(isUnderground), isA('LineString')), rank: OPENMAPTILES_RANK },
    border: { layer: 'boundary', filter: all(['==', get('admin_level'), 2], ['!=', get('maritime'), 1]) },
    region: { layer: 'boundary', filter: all(['==', get('admin_level'), 4], ['!=', get('maritime'), 1]) },
    streetName: { layer: 'transportation_name', filter: all(cars(OPENMAPTILES_RANK), ['has', 'name']), rank: OPENMAPTILES_RANK },
    waterName: { layer: 'water_name', filter: within(CLASS, ['lake', 'bay']) },
    waterwayName: { layer: 'waterway', filter: ['has', 'name'] },
    parkName: { layer: 'poi', filter: within(CLASS, OPENMAPTILES_PARKS) },
    venue: { layer: 'poi', filter: isVenue(CLASS, OPENMAPTILES_PARKS) },
    placeName: { layer: 'place', filter: within(CLASS, ['suburb', 'quarter', 'neighbourhood', 'village', 'hamlet']) },
  },
}
