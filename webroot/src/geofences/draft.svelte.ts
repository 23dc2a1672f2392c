import type { Map as MapLibre } from 'maplibre-gl'
import type { Circle, Geofence, Ring, Shape } from '../api/geofences'
import { circleAfter, circleThrough, fieldsOf, handlesOf, partsOf, type RingIndex, shapeKey, withRing } from '../logic/geofences'
import type { Drawing } from './drawing'

/** In metres, as on the server. */
export const RADIUS = { min: 10, usual: 100, max: 500_000 }

/** A geofence that is being created or edited. It holds the whole shape, while the drawing library holds one ring of it. */
export class Draft {
  readonly kind: Shape['shape']
  readonly original: Geofence | undefined
  name = $state('')
  /** Undefined until something has been drawn or typed. */
  shape = $state.raw<Shape | undefined>()
  ring = $state.raw<RingIndex>({ part: 0, ring: 0 })
  tools = $state<'loading' | 'ready' | 'not-loaded' | 'unsupported-shape'>('loading')
  #drawing: Drawing | undefined
  /** The circle whose handles the library holds. */
  #handled: Circle | undefined

  constructor(kind: Shape['shape'], original?: Geofence) {
    this.kind = kind
    this.original = original
    this.name = original?.name ?? ''
    this.shape = original
  }

  /** The fields that differ from the original, or all of them for a new geofence. */
  get changes(): object {
    const { original, shape } = this
    const name = this.name.trim()
    return { ...(name !== original?.name && { name }), ...(shape && (!original || shapeKey(shape) !== shapeKey(original)) && fieldsOf(shape)) }
  }

  /** Loads the drawing library and shows its tools on a map. Returns a function that removes them. */
  attach(map: MapLibre): () => void {
    let isAttached = true
    import('./drawing').then(
      ({ Drawing }) => {
        if (!isAttached) return
        this.#drawing = new Drawing(map, { drawn: (ring) => this.#takeDrawn(ring), dragging: (ring) => this.#takeHandles(ring), edited: (ring, moved) => this.#takeEdited(ring, moved) })
        this.#showTools()
      },
      () => (this.tools = 'not-loaded'),
    )
    return () => {
      isAttached = false
      this.#drawing?.stop()
      this.#drawing = undefined
    }
  }

  /** Replaces the shape. Without one, the user draws again. */
  replace(shape: Shape | undefined): void {
    this.shape = shape
    this.#showTools()
  }

  selectRing(ring: RingIndex): void {
    this.ring = ring
    this.#showTools()
  }

  #showTools(): void {
    const { shape } = this
    if (!this.#drawing) return
    this.tools = 'ready'
    this.#handled = shape?.shape === 'circle' ? shape : undefined
    if (!shape) return this.#drawing.begin(this.kind)
    const ring = this.#handled ? handlesOf(this.#handled) : partsOf(shape)[this.ring.part]?.[this.ring.ring]
    if (!ring || !this.#drawing.edit(this.kind, ring)) this.tools = 'unsupported-shape'
  }

  /** The library is still handling its event, and must not be cleared before it has finished. */
  #showToolsSoon(): void {
    queueMicrotask(() => this.#showTools())
  }

  #takeDrawn(ring: Ring): void {
    this.shape = this.kind === 'circle' ? circleThrough(ring) : { shape: 'polygon', geometry: { type: 'Polygon', coordinates: [ring] } }
    this.#showToolsSoon()
  }

  #takeHandles(ring: Ring): void {
    if (this.#handled) this.shape = circleAfter(this.#handled, ring)
  }

  #takeEdited(ring: Ring, moved: boolean): void {
    if (this.shape?.shape === 'polygon') this.shape = { shape: 'polygon', geometry: withRing(this.shape.geometry, this.ring, ring, moved) }
    else this.#showToolsSoon()
  }
}
