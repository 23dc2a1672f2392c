// Builds a small made-up town for tests, as a street map in the layers of Protomaps or of OpenMapTiles:
// node src/town.mjs protomaps OUTPUT.
import zlib from 'node:zlib';
import GeoJSONVT from 'geojson-vt';
import { zxyToTileId } from 'pmtiles';
import vtpbf from 'vt-pbf';
import { writeArchive } from './archive.mjs';
import { tilePosition } from './mercator.mjs';
import { townFeatures } from './townfeatures.mjs';

const EXTENT = 4096;
/** West, south, east, north of the town. As in every extract, tiles of low zooms show the land around it too. */
const BOUNDS = [15.533, 49.64, 15.567, 49.66];
const HIGHEST_ZOOM = { protomaps: 15, openmaptiles: 14 };

const road = (className, kind, detail, extra = {}) => (name) => ({
  openmaptiles: { transportation: { class: className, ...extra }, ...(name && { transportation_name: { class: className, name } }) },
  protomaps: { roads: { kind, kind_detail: detail, ...(name && { name }) } },
});
const area = (layer, className, subclass, kind) => () => ({
  openmaptiles: { [layer]: { class: className, ...(subclass && { subclass }) } },
  protomaps: { landuse: { kind } },
});
const venue = (className, kind) => (name) => ({
  openmaptiles: { poi: { class: className, subclass: kind, name } },
  protomaps: { pois: { kind, name } },
});
const place = (className, kind, population) => (name) => ({
  openmaptiles: { place: { class: className, name } },
  protomaps: { places: { kind, kind_detail: className, population, name } },
});

/** Layers and properties of each kind of feature, as the two schemas have them. */
const PROPERTIES = {
  motorway: road('motorway', 'highway', 'motorway'),
  primary: road('primary', 'major_road', 'primary'),
  secondary: road('secondary', 'major_road', 'secondary'),
  street: road('minor', 'minor_road', 'residential'),
  service: road('service', 'minor_road', 'service'),
  path: road('path', 'path', 'footway', { subclass: 'footway' }),
  rail: road('rail', 'rail', 'rail', { subclass: 'rail' }),
  wood: area('landcover', 'wood', 'forest', 'wood'),
  park: area('landcover', 'grass', 'park', 'park'),
  built: area('landuse', 'residential', undefined, 'residential'),
  industry: area('landuse', 'industrial', undefined, 'industrial'),
  building: () => ({ openmaptiles: { building: { render_height: 8 } }, protomaps: { buildings: { kind: 'building', height: 8 } } }),
  water: () => ({ openmaptiles: { water: { class: 'lake' } }, protomaps: { water: { kind: 'water', kind_detail: 'lake' } } }),
  river: (name) => ({ openmaptiles: { waterway: { class: 'river', name } }, protomaps: { water: { kind: 'river', name } } }),
  lakeName: (name) => ({ openmaptiles: { water_name: { class: 'lake', name } }, protomaps: { water: { kind: 'water', name } } }),
  bakery: venue('bakery', 'bakery'),
  restaurant: venue('restaurant', 'restaurant'),
  hotel: venue('lodging', 'hotel'),
  parkName: (name) => ({ openmaptiles: { poi: { class: 'park', subclass: 'park', name } }, protomaps: { pois: { kind: 'park', name } } }),
  border: () => ({ openmaptiles: { boundary: { admin_level: 2, maritime: 0 } }, protomaps: { boundaries: { kind: 'country', kind_detail: 2 } } }),
  region: () => ({ openmaptiles: { boundary: { admin_level: 4, maritime: 0 } }, protomaps: { boundaries: { kind: 'region', kind_detail: 4 } } }),
  earth: () => ({ openmaptiles: {}, protomaps: { earth: { kind: 'earth' } } }),
  village: place('village', 'locality', 700),
  quarter: place('suburb', 'neighbourhood', 1000),
};

/** Features by layer, each with its first zoom. */
function layersOf(schema) {
  const layers = {};
  for (const { what, name, minZoom, geometry } of townFeatures()) {
    for (const [layer, tags] of Object.entries(PROPERTIES[what](name)[schema])) {
      (layers[layer] ??= []).push({ type: 'Feature', geometry, properties: { ...tags, minZoom } });
    }
  }
  return layers;
}

function indexOf(features) {
  const options = { maxZoom: 15, indexMaxZoom: 15, indexMaxPoints: 0, extent: EXTENT, buffer: 64, tolerance: 2 };
  return new GeoJSONVT({ type: 'FeatureCollection', features }, options);
}

function tileOf(indexes, zoom, x, y) {
  const content = {};
  for (const [layer, index] of indexes) {
    const features = (index.getTile(zoom, x, y)?.features ?? []).filter((feature) => feature.tags.minZoom <= zoom);
    if (features.length > 0) {
      content[layer] = { features: features.map(({ tags: { minZoom, ...tags }, ...feature }) => ({ ...feature, tags })) };
    }
  }
  return zlib.gzipSync(Buffer.from(vtpbf.fromGeojsonVt(content, { version: 2, extent: EXTENT })), { level: 9 });
}

const [schema, output] = process.argv.slice(2);
const layers = layersOf(schema);
const indexes = Object.entries(layers).map(([layer, features]) => [layer, indexOf(features)]);
const tiles = [];
for (let zoom = 0; zoom <= HIGHEST_ZOOM[schema]; zoom++) {
  const [west, north] = tilePosition(BOUNDS[0], BOUNDS[3], zoom).map(Math.floor);
  const [east, south] = tilePosition(BOUNDS[2], BOUNDS[1], zoom).map(Math.floor);
  for (let x = west; x <= east; x++) {
    for (let y = north; y <= south; y++) {
      tiles.push({ id: zxyToTileId(zoom, x, y), bytes: tileOf(indexes, zoom, x, y) });
    }
  }
}
const bytes = writeArchive(output, tiles.sort((a, b) => a.id - b.id), {
  maxZoom: HIGHEST_ZOOM[schema],
  bounds: BOUNDS,
  metadata: {
    name: 'A made-up town',
    attribution: '<a href="https://example.org">&copy; Nobody</a>',
    vector_layers: Object.keys(layers).map((id) => ({ id, fields: {} })),
  },
});
console.log(`${output}: ${tiles.length} tiles, ${bytes} bytes`);
