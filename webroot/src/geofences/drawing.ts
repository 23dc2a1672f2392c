import type { Map as MapLibre } from 'maplibre-gl'
import { type GeoJSONStoreFeatures, type HexColor, TerraDraw, TerraDrawCircleMode, type TerraDrawMouseEvent, TerraDrawPolygonMode, TerraDrawSelectMode } from 'terra-draw'
import { TerraDrawMapLibreGLAdapter } from 'terra-draw-maplibre-gl-adapter'
import type { Ring, Shape } from '../api/geofences'
import { rounded, wrapped } from '../logic/geofences'
import { type Colour, DRAWING_PREFIX, valueOf } from '../map/scene'

/** Terra Draw refuses coordinates with more decimals. */
const PRECISION = 9
/** How near to a handle the pointer grabs it, in pixels. */
const REACH = matchMedia('(pointer: coarse)').matches ? 24 : 12

type Kind = Shape['shape']
type Coordinates = number[] | Coordinates[]

/** Adds degrees to all longitudes, and leaves out altitudes. */
function shifted<T extends Coordinates>(coordinates: T, degrees: number): T {
  const [lon, lat] = coordinates
  if (typeof lon === 'number' && typeof lat === 'number') return [rounded(lon + degrees, PRECISION), rounded(lat, PRECISION)] as T
  return (coordinates as Coordinates[]).map((inner) => shifted(inner, degrees)) as T
}

/** Terra Draw refuses longitudes beyond ±180, so it gets them relative to a meridian near the drawing. */
class CentredAdapter extends TerraDrawMapLibreGLAdapter<MapLibre> {
  meridian = 0
  readonly #map: MapLibre

  constructor(map: MapLibre) {
    super({ map, prefixId: DRAWING_PREFIX, coordinatePrecision: PRECISION })
    this.#map = map
  }

  override project(lng: number, lat: number) {
    const centre = this.#map.getCenter().lng
    return super.project(lng + centre + wrapped(this.meridian - centre), lat)
  }

  override unproject(x: number, y: number) {
    const { lng, lat } = super.unproject(x, y)
    return { lng: wrapped(lng - this.meridian), lat }
  }

  override render(...[changes, styling]: Parameters<TerraDrawMapLibreGLAdapter<MapLibre>['render']>): void {
    const onMap = (features: GeoJSONStoreFeatures[]) =>
      features.map((f) => ({ ...f, geometry: { ...f.geometry, coordinates: shifted(f.geometry.coordinates, this.meridian) } }) as GeoJSONStoreFeatures)
    super.render({ ...changes, created: onMap(changes.created), updated: onMap(changes.updated), unchanged: onMap(changes.unchanged) }, styling)
  }
}

/** A finger does not move between two taps, and the library only measures the radius on a move. */
class TappableCircleMode extends TerraDrawCircleMode {
  override onClick(event: TerraDrawMouseEvent): void {
    this.onMouseMove(event)
    super.onClick(event)
  }
}

function createModes() {
  const [accent, ground] = (['--accent', '--ground'] satisfies Colour[]).map(valueOf) as [HexColor, HexColor]
  const area = { fillColor: accent, fillOpacity: 0.15, outlineColor: accent, outlineWidth: 2 }
  // The scene draws the true outline of a circle; the library only holds its handles.
  const unlessCircle = (opacity: number) => (f: GeoJSONStoreFeatures) => (f.properties['mode'] === 'circle' ? 0 : opacity)
  return [
    new TappableCircleMode({ projection: 'globe', styles: area }),
    new TerraDrawPolygonMode({ pointerDistance: REACH, styles: { ...area, closingPointColor: accent, closingPointOutlineColor: ground, closingPointWidth: 6 } }),
    new TerraDrawSelectMode({
      pointerDistance: REACH,
      allowManualDeselection: false,
      keyEvents: null,
      flags: {
        circle: { feature: { draggable: true, selfIntersectable: true, coordinates: { resizable: 'center-fixed' } } },
        polygon: { feature: { draggable: true, selfIntersectable: true, coordinates: { draggable: true, deletable: true, midpoints: { draggable: true } } } },
      },
      styles: {
        selectedPolygonColor: accent, selectedPolygonFillOpacity: unlessCircle(0.08),
        selectedPolygonOutlineColor: accent, selectedPolygonOutlineOpacity: unlessCircle(1), selectedPolygonOutlineWidth: 2,
        selectionPointColor: accent, selectionPointOutlineColor: ground, selectionPointWidth: 6,
        midPointColor: ground, midPointOutlineColor: accent, midPointWidth: 3,
      },
    }),
  ]
}

export interface DrawingEvents {
  /** A new ring is complete. */
  drawn(ring: Ring): void
  /** The edited ring is being dragged. */
  dragging(ring: Ring): void
  /** An edit is complete. `moved` is set if the whole ring was dragged. */
  edited(ring: Ring, moved: boolean): void
}

/** Draws or edits one ring at a time on a map, with Terra Draw. */
export class Drawing {
  readonly #map: MapLibre
  readonly #adapter: CentredAdapter
  readonly #draw: TerraDraw
  /** The ID of the ring that is being edited. */
  #edited: string | number | undefined
  #isMapRemoved = false
  readonly #onRemove = () => (this.#isMapRemoved = true)

  constructor(map: MapLibre, events: DrawingEvents) {
    this.#map = map
    this.#adapter = new CentredAdapter(map)
    this.#draw = new TerraDraw({ adapter: this.#adapter, modes: createModes() })
    map.on('remove', this.#onRemove)
    this.#draw.on('change', (ids, type) => {
      if (type === 'update' && this.#edited !== undefined && ids.includes(this.#edited)) events.dragging(this.#ringOf(this.#edited))
    })
    this.#draw.on('finish', (id, { action }) => (action === 'draw' ? events.drawn(this.#ringOf(id)) : events.edited(this.#ringOf(id), action === 'dragFeature')))
    this.#draw.start()
  }

  /** Lets the user draw a new ring. */
  begin(kind: Kind): void {
    this.clear()
    this.#adapter.meridian = Math.round(this.#map.getCenter().wrap().lng)
    this.#draw.setMode(kind)
  }

  /** Shows the handles of a ring. Returns false if the library cannot edit it. */
  edit(kind: Kind, ring: Ring): boolean {
    this.clear()
    const meridian = (this.#adapter.meridian = Math.round(ring[0]?.[0] ?? 0))
    const id = this.#draw.getFeatureId()
    const [added] = this.#draw.addFeatures([{ type: 'Feature', id, properties: { mode: kind }, geometry: { type: 'Polygon', coordinates: [shifted(ring, -meridian)] } }])
    if (!added?.valid) return false
    this.#draw.selectFeature(id)
    this.#edited = id
    return true
  }

  clear(): void {
    this.#edited = undefined
    this.#draw.setMode('static')
    this.#draw.clear()
  }

  stop(): void {
    this.#edited = undefined
    this.#map.off('remove', this.#onRemove)
    if (!this.#isMapRemoved) this.#draw.stop()
  }

  #ringOf(id: string | number): Ring {
    return shifted((this.#draw.getSnapshotFeature(id)?.geometry.coordinates[0] ?? []) as Ring, this.#adapter.meridian)
  }
}
