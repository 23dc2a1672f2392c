import type { Bounds } from '../api/types'
import { boundsOf, type LonLat, offsetIn, unbroken } from '../logic/geo'
import type { Colour, Disc, Way } from '../map/scene'
import { w } from '../words'
import type { SharedDay, SharedPhoto, SharedRoute, SharedStay } from './view'

export type Step = SharedStay | SharedRoute

export const isRoute = (step: Step): step is SharedRoute => 'path' in step
export const lengthOf = (step: Step): number => Date.parse(step.end) - Date.parse(step.start)
export const positionOf = ({ lon, lat }: { lon: number; lat: number }): LonLat => [lon, lat]
export const pointsOf = (step: Step): LonLat[] => (isRoute(step) ? unbroken(step.path) : [positionOf(step)])

/** The stays and routes of a day in order of time. */
export const stepsOf = (day: SharedDay): Step[] => [...day.stays, ...day.routes].sort((a, b) => Date.parse(a.start) - Date.parse(b.start) || lengthOf(a) - lengthOf(b))

export const nameOf = (stay: SharedStay): string => (stay.name ? w.placeName(stay.name) : stay.town || w.shared.stay)

/** The towns of a day, each once. */
const townsOf = (day: SharedDay): string[] => [...new Set(day.stays.flatMap((stay) => stay.town || []))]

const HUES = 10

/** Gives each town a colour, in the order of the visits. */
export function townColours(days: SharedDay[]): (stay: SharedStay) => Colour {
  const towns = [...new Set(days.flatMap(townsOf))]
  return (stay) => `--town${Math.max(0, towns.indexOf(stay.town ?? '')) % HUES}`
}

export const waysOf = (days: SharedDay[]): Way[] =>
  days.flatMap((day) => day.routes).filter(({ path }) => path.length > 1).map(({ path, mode }) => ({ path: unbroken(path), mode, thin: false }))

export const discId = (stay: SharedStay): string => `${nameOf(stay)} ${stay.lon.toFixed(3)} ${stay.lat.toFixed(3)}`

const MAX_RADIUS = 14

/** The places of these days, each once and as large as the time spent there. */
export function discsOf(days: SharedDay[], colourOf: (stay: SharedStay) => Colour): Disc[] {
  const discs = new Map<string, Disc>()
  for (const stay of days.flatMap((day) => day.stays)) {
    const id = discId(stay)
    const minutes = lengthOf(stay) / 60_000 - (discs.get(id)?.rank ?? 0)
    discs.set(id, { id, at: positionOf(stay), colour: colourOf(stay), name: nameOf(stay), radius: Math.min(MAX_RADIUS, 4 + Math.sqrt(minutes) * 0.42), rank: -minutes })
  }
  return [...discs.values()]
}

/** Bounds whose east goes on beyond 180 degrees if they cross the antimeridian. */
export const unwrapped = ([west, south, east, north]: Bounds): Bounds => [west, south, west > east ? east + 360 : east, north]

export const boundsOfDay = (day: SharedDay): Bounds | undefined => boundsOf(unbroken([...stepsOf(day).flatMap(pointsOf), ...day.photos.map(positionOf)]))

export interface PhotoGroup {
  first: SharedPhoto
  count: number
}

/** Groups the photos whose markers of `size` pixels would overlap. */
export function groupPhotos(photos: SharedPhoto[], zoom: number, size: number): PhotoGroup[] {
  const groups: PhotoGroup[] = []
  for (const photo of photos) {
    const view = { lon: photo.lon, lat: photo.lat, zoom }
    const near = groups.findLast(({ first }) => Math.hypot(...offsetIn(view, positionOf(first))) < size)
    if (near) near.count++
    else groups.push({ first: photo, count: 1 })
  }
  return groups
}
