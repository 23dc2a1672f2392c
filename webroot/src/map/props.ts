import type { Snippet } from 'svelte'
import type { View } from '../logic/url'
import type { Dot, LakeMap, MapEvents, Scene } from './scene'

/** What a page gives to its map. */
export interface MapProps {
  scene: Scene
  start: View
  /** What is shown, such as a day. With another one the map goes to `start`; with the same it follows `start` until somebody touches it. */
  subject?: string | number | undefined
  dots?: Dot[]
  events?: MapEvents
  map?: LakeMap | undefined
  /** What screen readers call the map. */
  label: string
  /** Drawn over the map, with the view that is on the screen. */
  overlay?: Snippet<[View]>
}
