import type { Map as MapLibre } from 'maplibre-gl'
import type { Circle, Ring, Shape } from '../api/geofences'
import { circleAfter, circleThrough, fieldsOf, handlesOf, partsOf, type RingIndex, withRing } from '../logic/geofences'
import { FormDraft, type Values } from '../state/form-draft.svelte'
import { w } from '../words'
import { distanceText } from '../words/format'
import type { Drawing } from './drawing'

/** In metres, as on the server. */
export const RADIUS = { min: 10, usual: 100, max: 500_000 }

/** The shape is undefined until something has been drawn or typed. */
type Fields = { name: string; shape: Shape | undefined }

/** Reads a geofence, a zone or the values of a conflict. */
function readFields(stored: Values): Fields {
  const { name, geometry, lon, lat, radius } = stored
  return { name: String(name), shape: (geometry ? { shape: 'polygon', geometry } : { shape: 'circle', lon, lat, radius }) as Shape }
}

/** Words one version of a conflict. */
export function describeFields({ name, shape }: Fields): string {
  if (!shape) return name
  const size = shape.shape === 'circle' ? `${shape.lat.toFixed(5)}, ${shape.lon.toFixed(5)} · ${distanceText(shape.radius)}` : w.drafts.vertices(partsOf(shape).flat().reduce((sum, ring) => sum + ring.length - 1, 0))
  return [name, size].filter(Boolean).join(' · ')
}

/** A geofence that is being created or edited. It holds the whole shape, while the drawing library holds one ring of it. */
export class Draft {
  readonly kind: Shape['shape']
  readonly form: FormDraft<Fields>
  ring = $state.raw<RingIndex>({ part: 0, ring: 0 })
  tools = $state<'loading' | 'ready' | 'not-loaded' | 'unsupported-shape'>('loading')
  #drawing: Drawing | undefined
  /** The circle whose handles the library holds. */
  #handled: Circle | undefined

  /** @param saved the geofence or zone that the form begins with */
  constructor(formName: string, kind: Shape['shape'], saved?: Values) {
    const fields = saved ? readFields(saved) : { name: '', shape: undefined }
    this.kind = kind
    this.form = new FormDraft(formName, () => fields, { read: readFields })
  }

  get name(): string {
    return this.form.values.name
  }

  set name(name: string) {
    this.form.values.name = name
  }

  get shape(): Shape | undefined {
    return this.form.values.shape
  }

  set shape(shape: Shape | undefined) {
    this.form.values.shape = shape
  }

  /** The fields that the user has changed. */
  get changes(): object {
    return this.#pickChanged({ name: this.name.trim(), shape: this.shape })
  }

  /** The values that these changes replace. */
  get seen(): Values {
    return this.#pickChanged(this.form.seen)
  }

  #pickChanged({ name, shape }: Fields): Values {
    return { ...(this.form.hasChanged('name') && { name }), ...(shape && this.form.hasChanged('shape') && fieldsOf(shape)) }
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
