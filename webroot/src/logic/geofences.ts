import type { Circle, Geofence, Geometry, History, Ring, Shape, Totals } from '../api/geofences'
import type { Bounds } from '../api/types'
import { distance, EARTH, including, type LonLat, rad, toLonLat, toWorld } from './geo'

const CIRCLE_SEGMENTS = 64
const CIRCLE_HANDLES = 8
const BY_NAME = new Intl.Collator(undefined, { numeric: true })

export const rounded = (value: number, digits: number): number => Number(value.toFixed(digits))

/** The same longitude between -180 and 180. */
export const wrapped = (lon: number): number => lon - 360 * Math.round(lon / 360)

/** A closed ring with one vertex for each of so many equal angles. */
const ringAround = (vertices: number, at: (angle: number) => LonLat): Ring =>
  Array.from({ length: vertices + 1 }, (_, i) => at((2 * Math.PI * (i % vertices)) / vertices))

/** The point on the edge of a circle at a bearing, in radians from north. */
function edgeOf({ lon, lat, radius }: Circle, bearing: number): LonLat {
  const [arc, from] = [radius / EARTH, rad(lat)]
  const to = Math.asin(Math.sin(from) * Math.cos(arc) + Math.cos(from) * Math.sin(arc) * Math.cos(bearing))
  const east = Math.atan2(Math.sin(bearing) * Math.sin(arc) * Math.cos(from), Math.cos(arc) - Math.sin(from) * Math.sin(to))
  return [lon + east / rad(1), to / rad(1)]
}

const partsIn = (geometry: Geometry): Ring[][] => (geometry.type === 'Polygon' ? [geometry.coordinates] : geometry.coordinates)

/** The polygons of a shape, each with its outline first and then its holes. */
export const partsOf = (shape: Shape): Ring[][] =>
  shape.shape === 'circle' ? [[ringAround(CIRCLE_SEGMENTS, (bearing) => edgeOf(shape, bearing))]] : partsIn(shape.geometry)

/** The fields of a shape as the API takes them. */
export const fieldsOf = (shape: Shape): object => (shape.shape === 'circle' ? { lon: shape.lon, lat: shape.lat, radius: shape.radius } : { geometry: shape.geometry })

/** A text that is equal for equal shapes. */
export const shapeKey = (shape: Shape): string => JSON.stringify(fieldsOf(shape))

/** Unlike `boundsOf`, this keeps longitudes beyond ±180. */
export const extentOf = (points: LonLat[]): Bounds | undefined => points.reduce<Bounds | undefined>(including, undefined)

/** The position of a ring in a shape. Ring 0 of a part is its outline. */
export interface RingIndex {
  part: number
  ring: number
}

export const ringIndexesOf = (shape: Shape): RingIndex[] => partsOf(shape).flatMap((rings, part) => rings.map((_, ring) => ({ part, ring })))

/** The geometry with one ring replaced. If an outline was `moved` as a whole, its holes move with it. */
export function withRing(geometry: Geometry, at: RingIndex, edited: Ring, moved: boolean): Geometry {
  const parts = partsIn(geometry)
  const rings = parts[at.part] ?? []
  const [from, to] = [toWorld(rings[at.ring]?.[0] ?? [0, 0]), toWorld(edited[0] ?? [0, 0])]
  const follow = (point: LonLat): LonLat => {
    const [x, y] = toWorld(point)
    return toLonLat([x + to[0] - from[0], y + to[1] - from[1]])
  }
  const changed = rings.map((ring, i) => (i === at.ring ? edited : moved && at.ring === 0 ? ring.map(follow) : ring))
  return geometry.type === 'Polygon' ? { type: 'Polygon', coordinates: changed } : { type: 'MultiPolygon', coordinates: parts.with(at.part, changed) }
}

/** A regular polygon on the map whose vertices are the handles of a circle. The first one is due east. */
export function handlesOf(circle: Circle): Ring {
  const [x, y] = toWorld([circle.lon, circle.lat])
  const size = circle.radius / (2 * Math.PI * EARTH * Math.cos(rad(circle.lat)))
  return ringAround(CIRCLE_HANDLES, (angle) => toLonLat([x + size * Math.cos(angle), y - size * Math.sin(angle)]))
}

/** The circle after its handles were dragged. Moving them keeps its radius, and scaling them keeps its centre. */
export function circleAfter(before: Circle, handles: Ring): Circle {
  const width = (ring: Ring) => Math.abs((ring[0]?.[0] ?? 0) - (ring[CIRCLE_HANDLES / 2]?.[0] ?? 0))
  const radius = (before.radius * width(handles)) / width(handlesOf(before))
  if (Math.abs(radius - before.radius) >= 0.5) return { ...before, radius: Math.max(1, Math.round(radius)) }
  const [east = 0, lat = 0] = handles[0] ?? []
  return { ...before, lon: rounded(wrapped(east - width(handles) / 2), 6), lat: rounded(lat, 6) }
}

/** The circle through a ring of an even number of vertices that starts due north of the centre. */
export function circleThrough(ring: Ring): Circle {
  const north = ring[0] ?? [0, 0]
  const south = ring[(ring.length - 1) / 2] ?? north
  return { shape: 'circle', lon: rounded(wrapped(north[0]), 6), lat: rounded((north[1] + south[1]) / 2, 6), radius: Math.max(1, Math.round(distance(north, south) / 2)) }
}

/** Whether a ray to the west crosses these rings an odd number of times. */
function isWithin(rings: Ring[], [x, y]: LonLat): boolean {
  let isInside = false
  for (const ring of rings) {
    ring.forEach((b, i) => {
      const a = ring[i - 1] ?? b
      if ((a[1] > y) !== (b[1] > y) && x > a[0] + ((y - a[1]) * (b[0] - a[0])) / (b[1] - a[1])) isInside = !isInside
    })
  }
  return isInside
}

/** The smallest geofence at a position on the map. */
export function geofenceAt(all: Geofence[], [lon, lat]: LonLat): Geofence | undefined {
  const size = ({ bbox: [west, south, east, north] }: Geofence) => (east - west) * (north - south)
  const contains = (g: Geofence) => {
    const middle = (g.bbox[0] + g.bbox[2]) / 2
    return lat >= g.bbox[1] && lat <= g.bbox[3] && isWithin(partsOf(g).flat(), [middle + wrapped(lon - middle), lat])
  }
  return all.filter(contains).sort((a, b) => size(a) - size(b))[0]
}

/** Where the name of a geofence stands: in its middle, or on its outline if the middle is outside. */
export function anchorOf(geofence: Geofence): LonLat {
  if (geofence.shape === 'circle') return [geofence.lon, geofence.lat]
  const [west, south, east, north] = geofence.bbox
  const middle: LonLat = [(west + east) / 2, (south + north) / 2]
  const rings = partsOf(geofence).flat()
  return isWithin(rings, middle) ? middle : (rings[0]?.[0] ?? middle)
}

const folded = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

/** The geofences whose name or occupants contain a text, the occupied ones first and otherwise by name. */
export function matching(all: Geofence[], text: string): Geofence[] {
  const wanted = folded(text.trim())
  return all
    .filter((g) => [g, ...g.inside].some(({ name }) => folded(name).includes(wanted)))
    .sort((a, b) => Math.sign(b.inside.length) - Math.sign(a.inside.length) || BY_NAME.compare(a.name, b.name))
}

/** The request for a GeoJSON file, or undefined if it is no JSON object. The file's name stands in for missing names. */
export function requestOfFile(text: string, fileName: string): object | undefined {
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return undefined
  }
  if (typeof json !== 'object' || !json || Array.isArray(json)) return undefined
  const isNamed = !!(json as { properties?: { name?: unknown } | null }).properties?.name
  return isNamed ? json : { name: fileName.replace(/\.(geo)?json$/i, '').slice(0, 90), ...json }
}

export type YearTotals = Totals & { year: number; months: Totals[] }

/** The totals of each year from the last to the first visit, with all twelve months. */
export function yearsOf(months: History['months']): YearTotals[] {
  const byMonth = new Map(months.map((m) => [m.month, m]))
  const years = months.map((m) => Number.parseInt(m.month, 10))
  const [first, last] = [Math.min(...years), Math.max(...years)]
  return Array.from({ length: months.length && last - first + 1 }, (_, i) => {
    const year = last - i
    const all = Array.from({ length: 12 }, (_, m): Totals => byMonth.get(`${year}-${String(m + 1).padStart(2, '0')}`) ?? { count: 0, seconds: 0 })
    return { year, months: all, count: all.reduce((sum, m) => sum + m.count, 0), seconds: all.reduce((sum, m) => sum + m.seconds, 0) }
  })
}
