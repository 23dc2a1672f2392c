import { type Outlier, outliers, pointPages } from '../api/edits'
import { corrections } from '../api/settings'
import type { Bounds } from '../api/types'
import { among, type DayPoint, dayPoints, type Exclusion, exclusionsOf, type Offset, toggled, underClick } from '../logic/editing'
import { boundsOf, type LonLat, offsetIn } from '../logic/geo'
import type { View } from '../logic/url'
import { devices } from '../state/devices.svelte'
import { lake } from '../state/lake.svelte'

/** A local day: its first instant, the first instant after it, and its zone. */
export interface DaySpan {
  start: string
  end: string
  zone: string
}

/** What the user is editing. Times are UTC milliseconds. */
export type Panel = { kind: 'points' } | { kind: 'add'; from: number; to: number; zone: string }

/** The editing state of the day page, shared by its panels and its map. */
export class DayEditor {
  panel = $state.raw<Panel | undefined>()
  outliers = $state.raw<Outlier[]>([])
  /** Undefined until they are loaded, which only the points panel does. */
  points = $state.raw<DayPoint[] | undefined>()
  exclusions = $state.raw<Exclusion[]>([])
  /** Whether dragging selects points instead of moving the map. */
  dragSelects = $state(false)
  /** What the map shows instead of the day. */
  focus = $state.raw<{ bounds: Bounds | undefined; id: number } | undefined>()
  /** The positions chosen for a new stay or move. */
  pins = $state.raw<LonLat[]>([])
  /** Receives clicks on the map while a position is being chosen. */
  onpick: ((at: LonLat, placeId: string | undefined) => void) | undefined
  view: View | undefined

  #chosen = $state.raw<DayPoint[]>([])
  #loaded = ''
  #opener: string | undefined
  readonly selected = $derived(among(this.points ?? [], this.#chosen))

  /** Loads what the day needs. Call it in an effect; it returns the cleanup. */
  load({ start, end }: DaySpan): () => void {
    void lake.dataVersion
    if (this.#loaded !== start) this.outliers = []
    this.#loaded = start
    const stop = new AbortController()
    const runs = outliers(start, end, stop.signal)
    const details = this.panel?.kind === 'points' ? Promise.all([pointPages(start, end, stop.signal), corrections()]) : undefined
    Promise.all([runs, details]).then(
      ([found, more]) => {
        if (stop.signal.aborted) return
        this.outliers = found
        if (!more) return
        this.exclusions = exclusionsOf(more[1])
        this.points = dayPoints(more[0], devices.others, found, this.exclusions)
      },
      (e: unknown) => stop.signal.aborted || lake.report(e),
    )
    return () => stop.abort()
  }

  /** @param opener the test id of the button that gets the focus back */
  open(panel: Panel, opener: string): void {
    this.close()
    this.panel = panel
    this.#opener = opener
  }

  close(): void {
    this.panel = this.points = this.focus = undefined
    this.dragSelects = false
    this.pins = []
    this.select([])
  }

  /** Whether this button opened the panel that was just closed; true only once. */
  returnsTo(button: string): boolean {
    const is = this.#opener === button
    if (is) this.#opener = undefined
    return is
  }

  select(points: DayPoint[]): void {
    this.#chosen = points
  }

  /** Selects the point under a click, or deselects it. */
  toggleAt(offset: Offset): void {
    if (this.view) this.select(toggled(this.selected, underClick(this.points ?? [], this.view, offset)))
  }

  show(positions: LonLat[]): void {
    this.focus = { bounds: boundsOf(positions), id: (this.focus?.id ?? 0) + 1 }
  }

  /** Handles a click on the map. */
  picked(at: LonLat, placeId: string | undefined): void {
    if (this.panel?.kind === 'add') this.onpick?.(at, placeId)
    else if (this.view) this.toggleAt(offsetIn(this.view, at))
  }
}
