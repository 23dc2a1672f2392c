import type { Map as MapLibre } from 'maplibre-gl'
import type { Position } from '../api/devices'
import type { Bounds, Mode } from '../api/types'
import type { LonLat, Padding } from '../logic/geo'
import type { Theme } from '../state/look.svelte'
import type { View } from '../logic/url'
import type { StreetMaps } from '../streets/maps'

/** Name of a colour in parts/tokens.css, such as `--town3`. So a scene looks right in both themes. */
export type Colour = `--${string}`

/** A coloured line, such as a journey between two towns. Its width is in pixels. */
export interface Line {
  path: LonLat[]
  colour: Colour
  width: number
  opacity: number
}

/** A way of a day: the kind of line tells how one moved. `thin` where positions are minutes apart. */
export interface Way {
  path: LonLat[]
  mode: Mode
  thin: boolean
}

/** A town or place, as large as the time spent there. Those with a smaller `rank` keep their name when there is no room. */
export interface Disc {
  id: string
  at: LonLat
  radius: number
  colour: Colour
  name: string
  rank: number
  /** 0 to 1; 1 when left out. */
  opacity?: number
  /** Its name only stands where one looks closely. */
  isRare?: boolean
  /** Leaves out the rim in the colour of the ground, with which many small discs would cover each other. */
  isRimless?: boolean
}

/** A square over the map, such as a photo, that labels avoid. Its centre is `offset` pixels from `at`. */
export interface Cover {
  at: LonLat
  offset: [x: number, y: number]
  size: number
  /** Whether the names of the world and of streets avoid it too. */
  clearsNames?: boolean
}

/** What is pointed at: rings around positions and lines in the colour of text. */
export interface Marks {
  rings: { at: LonLat; radius: number }[]
  lines: LonLat[][]
}

const NO_MARKS: Marks = { rings: [], lines: [] }

/** Where somebody is now. The person themselves has no name. */
export interface Dot {
  id: string
  position: Pick<Position, 'lon' | 'lat' | 'time'>
  name?: string
  /** What screen readers call a dot without a name, if it is not the person. */
  description?: string
  /** How long ago the position was reported, in words, if it is no longer current. */
  staleAge?: string
}

/** The dot of the person, if it is known where they are. */
export const ownDot = (position: Position | undefined): Dot[] => (position ? [{ id: '', position }] : [])

/** The greatest zoom at which a map of so many ways and places opens. Without any, only towns and coasts tell where one is. */
export const nearestFor = (drawn: number): number => (drawn ? 14 : 9)

/** Tiles of all ways, of the days on which one passed, or of every recorded point. */
export interface Tiles {
  show: 'ways' | 'days' | 'points'
  /** Address with {z}, {x} and {y}. */
  url: string
  /** Drawn faintly, behind something else. */
  faint: boolean
  /** The routes of one place: without flights, lighter than the discs, and avoided by labels. */
  isOfPlace?: boolean
}

/** The greatest zoom at which tiles gain detail. A map enlarges them beyond it. Routes of zoom 14 are no finer than those of 13. */
export const maxZoomOf = (tiles: Tiles): number => (tiles.show === 'points' ? 16 : 13)

/** All that is drawn over the world. Parts that stay the same object are not drawn again. */
export interface Scene {
  theme: Theme
  /** Filled polygons, each with its outline first and then its holes. */
  areas: LonLat[][][]
  lines: Line[]
  ways: Way[]
  /** Ends of ways after which nothing is known. */
  ends: LonLat[]
  discs: Disc[]
  marks: Marks
  tiles?: Tiles | undefined
  /** Whether towns of the world have their names. */
  names: boolean
  /** The map view adds them by itself. */
  streets?: StreetMaps | undefined
  /** The map view adds them by itself. */
  covers?: Cover[]
}

export const EMPTY_SCENE: Omit<Scene, 'theme'> = { areas: [], lines: [], ways: [], ends: [], discs: [], marks: NO_MARKS, names: false }

/** The lines of a scene that labels avoid. */
export const pathsOf = (scene: Scene): LonLat[][] => [...scene.lines, ...scene.ways].map((line) => line.path)

export interface MapEvents {
  moved?(view: View): void
  /** The view that is on the screen, also in the middle of a movement. */
  drawn?(view: View): void
  idle?(is: boolean): void
  /** Somebody clicked on the map or pressed Enter. `disc` is the id of the one that was hit. */
  picked?(at: LonLat, disc: string | undefined, screen: { x: number; y: number }): void
  hovered?(disc: string | undefined): void
  /** A part of the map could not be loaded. `status` is that of the answer, if there was one. */
  failed?(status?: number): void
  /** MapLibre has taken over from the first, simple map. */
  upgraded?(map: MapLibre): void
  /** This browser has no WebGL 2: the map stays as simple as it began. */
  simple?(): void
}

/** A map of the lake. `canvasMap` draws it at once, `glMap` better; `openMap` begins with the first and goes on with the second. */
export interface LakeMap {
  paint(scene: Scene): void
  /** Requests all visible tiles again, because the data may have changed. */
  reload(): void
  show(view: View): void
  fit(bounds: Bounds, pad: Padding, maxZoom?: number): void
  zoomBy(steps: number): void
  destroy(): void
}

/** The start of the names of the sources and layers that the drawing library adds to a map. */
export const DRAWING_PREFIX = 'drawing'

/** The colour of areas, and the opacity of their fill. */
export const AREA = { colour: '--days4', opacity: 0.16 } as const

/** Whether a URL belongs to the API of the lake, unlike those of the world. */
export const isLakeUrl = (url: string): boolean => url.startsWith(`${location.origin}/api/`)

/** The value of a colour in the current theme. */
export const valueOf = (colour: Colour): string => getComputedStyle(document.documentElement).getPropertyValue(colour).trim()
