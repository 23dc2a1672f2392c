import { getContext, setContext } from 'svelte'
import { type LonLat, offsetIn } from '../logic/geo'
import type { Cover, Disc } from './scene'

type Offset = [x: number, y: number]

/** The pixels that a photo marker needs above its position, with a margin. */
export const MARKER_ROOM = { desktop: 116, phone: 96 }
/** Between a marker and its position, in pixels. */
const STEM = 22
/** The directions in which a marker can stand, the preferred one first. */
const DIRECTIONS: Offset[] = [[0, -1], [-1, -1], [1, -1], [-1, 0], [1, 0], [0, 1], [-1, 1], [1, 1]]

/** What a map shares with the markers over it, so that neither hides the other. */
export interface MapRoom {
  discs(): Disc[]
  cover(covers: Cover[]): void
}

const KEY = Symbol('map room')
export const shareRoom = (room: MapRoom): MapRoom => setContext(KEY, room)
export const roomOfMap = (): MapRoom => getContext(KEY)

/** Places square markers beside their positions, where they hide the fewest discs and no other marker. */
export function placeMarkers(positions: LonLat[], discs: Disc[], zoom: number, size: number): Cover[] {
  const [lon = 0, lat = 0] = positions[0] ?? []
  const screen = (at: LonLat) => offsetIn({ lon, lat, zoom }, at)
  const taken = discs.map(({ at, radius }) => ({ centre: screen(at), radius, cost: 1 }))
  return positions.map((at) => {
    const [x, y] = screen(at)
    const near = taken.filter(({ centre, radius }) => Math.max(Math.abs(centre[0] - x), Math.abs(centre[1] - y)) < STEM + size + radius)
    const choices = DIRECTIONS.map(([dx, dy]) => {
      const away = size / 2 + (dx && dy ? STEM / 2 : STEM)
      const offset: Offset = [dx * away, dy * away]
      const hidden = near.filter(({ centre, radius }) => Math.max(Math.abs(centre[0] - x - offset[0]), Math.abs(centre[1] - y - offset[1])) < size / 2 + radius)
      return { offset, cost: hidden.reduce((sum, { cost }) => sum + cost, 0) }
    })
    const { offset } = choices.reduce((best, choice) => (choice.cost < best.cost ? choice : best))
    taken.push({ centre: [x + offset[0], y + offset[1]], radius: size / 2 + 4, cost: discs.length + 1 })
    return { at, offset, size }
  })
}
