import type { Bounds } from '../api/types'
import type { DayNumber } from '../words/format'
import { boundsOf, distance, type LonLat } from '../logic/geo'
import { legs, type Life, type Period, type Trip } from '../logic/life'
import { greatCircle } from '../logic/story'
import { townId } from '../logic/titles'
import type { Route } from '../logic/url'
import type { Colour, Disc, Line, Marks } from '../map/scene'

/** Journeys that are longer follow the globe. In metres. */
const FAR = 2_500_000
/** Around the home where most nights were spent, so far the map of a life reaches. In metres. */
const HOME_WORLD = 2_500_000

/** Towns closer together than this are one region. In metres. */
const REGION = 100_000

const at = (life: Life, town: number): LonLat => [life.towns[town]?.lon ?? 0, life.towns[town]?.lat ?? 0]

/** A gentle bow between two places. @param bend its height as a share of the distance */
function bow(a: LonLat, b: LonLat, bend: number): LonLat[] {
  if (distance(a, b) > FAR) return greatCircle([a, b])
  const [dx, dy] = [b[0] - a[0], b[1] - a[1]]
  const middle: LonLat = [(a[0] + b[0]) / 2 - dy * bend * 0.6, (a[1] + b[1]) / 2 + Math.abs(dx) * bend]
  return Array.from({ length: 25 }, (_, i): LonLat => {
    const [t, u] = [i / 24, 1 - i / 24]
    return [u * u * a[0] + 2 * u * t * middle[0] + t * t * b[0], u * u * a[1] + 2 * u * t * middle[1] + t * t * b[1]]
  })
}

/** Journeys between the same towns lie beside each other like the strings of a harp, up to so many. */
const STRINGS = 9
const bendOf = (string: number): number => 0.06 + ((string * 4) % STRINGS) * 0.018

const paths = (life: Life, trip: Trip): LonLat[][] => legs(trip).map(([from, to], i) => bow(at(life, from), at(life, to), bendOf((life.trips.indexOf(trip) + i) % STRINGS)))

/** Every journey as a line in the colour of the town it leads to, or comes back from. With more journeys the strings grow thicker. */
export function journeys(life: Life, trips: Trip[], width: number): Line[] {
  const strings = new Map<string, { from: number; to: number; string: number; hue: number; journeys: number }>()
  for (const trip of trips) {
    const all = legs(trip)
    all.forEach(([from, to], i) => {
      const string = (life.trips.indexOf(trip) + i) % STRINGS
      const key = `${from} ${to} ${string}`
      const town = i === all.length - 1 ? from : to
      const known = strings.get(key) ?? { from, to, string, hue: life.towns[town]?.hue ?? 0, journeys: 0 }
      known.journeys++
      strings.set(key, known)
    })
  }
  return [...strings.values()].map((s) => ({
    path: bow(at(life, s.from), at(life, s.to), bendOf(s.string)), colour: `--town${s.hue}` as Colour, width: width * Math.sqrt(s.journeys), opacity: 0.6,
  }))
}

const radius = (nights: number, scale: number): number => (3 + Math.sqrt(nights) * 0.42) * scale

/** Towns as discs, as large as the nights spent there. */
export const townDiscs = (life: Life, p: Period, scale: number): Disc[] =>
  life.nightsIn(p).flatMap(({ town, nights }, rank) => {
    const t = life.towns[town]
    return t ? [{ id: townId(t), at: [t.lon, t.lat] as LonLat, radius: radius(nights, scale), colour: `--town${t.hue}` as Colour, name: t.name, rank }] : []
  })

/** The page for the disc of a town: its places, or its photos if it is known only from them. */
export function routeOfTown(life: Life | null | undefined, id: string): Route {
  const town = life?.towns.find((t) => townId(t) === id)
  return town?.from_photos ? { page: 'search', search: { kind: 'media', place: town.name } } : { page: 'places', id }
}

const idOf = (life: Life, town: number): string | undefined => life.towns[town] && townId(life.towns[town])

/** A ring around the town of a day, and the journey it belongs to. */
export function marksOf(life: Life, day: DayNumber, discs: Disc[]): Marks {
  const disc = discs.find((d) => d.id === idOf(life, life.night(day)))
  const trip = life.isAway(day) ? life.trip(day) : undefined
  return { rings: disc ? [{ at: disc.at, radius: disc.radius + 5 }] : [], lines: trip ? paths(life, trip) : [] }
}

/** The part of the world in which most of a life takes place: towns around the main home, or all if there are too few. */
export function worldOf(life: Life, p: Period): Bounds | undefined {
  const towns = life.nightsIn(p).map((n) => at(life, n.town))
  const [home] = towns
  const near = towns.filter((t) => home && distance(home, t) < HOME_WORLD)
  return boundsOf(near.length > 1 ? near : towns)
}

/** What the map of all routes opens on: the towns of a life, or all its stays and moves if those towns are one region. */
export function extentOf(life: Life): Bounds | undefined {
  const towns = worldOf(life, life.all)
  const all = life.overview.bounds
  const isWithin = (b: Bounds, metres: number) => distance([b[0], b[1]], [b[2], b[3]]) < metres
  return all && (!towns || (isWithin(towns, REGION) && isWithin(all, HOME_WORLD))) ? all : towns
}
