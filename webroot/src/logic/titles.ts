import type { Entry, Move } from '../api/types'
import type { Series } from '../api/vitals'
import { w } from '../words'
import { countsOf, familyOf } from './entries'
import { type DayNumber, distanceText } from '../words/format'
import { locale } from '../words/locale'
import { type Life, type Trip, UNKNOWN } from './life'
import { metresOf, type Part, topicOf } from './story'
import { metresByMode } from './trail'

/** More towns than this do not fit into a line. */
const MOST_TOWNS = 3
/** A day with no more than these is told without its distance. */
const FEW_METRES = 500

/** The name of a country in the language of the page. @param code ISO 3166-1 alpha-2 */
export function country(code: string): string {
  return code ? (new Intl.DisplayNames(locale.tag, { type: 'region' }).of(code) ?? code) : w.atSea
}

/** The towns of a trip, those with most nights first; each once. */
export function townsOf(t: Trip): number[] {
  const nights = new Map<number, number>()
  for (const s of t.stops) if (s.town !== UNKNOWN) nights.set(s.town, (nights.get(s.town) ?? 0) + s.nights)
  return [...nights].sort((a, b) => b[1] - a[1]).map(([town]) => town)
}

/** A trip in a few words: the user's title, its towns, or its countries if there are too many. */
export function tripTitle(life: Life, t: Trip): string {
  if (t.name || !t.stops.length) return t.name ?? w.lifeEdits.untitled
  const towns = townsOf(t).map((i) => life.towns[i]).filter((town) => town !== undefined)
  if (towns.length <= MOST_TOWNS) return towns.map((town) => town.name || w.atSea).join(', ') || w.atSea
  return [...new Set(towns.map((town) => country(town.country)))].slice(0, MOST_TOWNS).join(', ')
}

/** The name of a move's travel mode, as exact as it is known. */
export const modeName = (move: Pick<Move, 'mode' | 'mode_detail'>): string => w.modeDetails[move.mode_detail ?? ''] ?? w.modes[move.mode]

/** What a day was about, in a few words. */
export function dayTopic(life: Life | null | undefined, day: DayNumber, parts: Part[]): string {
  const home = life?.towns[life.home(day)]?.name
  const homePlace = life?.homePlace(day)
  const topic = topicOf(parts, life?.towns[life.night(day)]?.name, homePlace)
  const stays = parts.flatMap((p) => (p.kind === 'stay' ? [p.stay] : []))
  const [longest] = metresByMode(parts)
  if (!topic.to) return longest ? w.modes[longest[0]] : stays.length ? w.atSea : w.day.nothing
  if (topic.isJourney && topic.continues) return topic.to === home ? w.day.headingHome : w.day.heading(topic.to)
  if (topic.isJourney && topic.began) return topic.to === home ? w.day.arrivingHome : w.day.arriving(topic.to)
  if (!stays.length && longest && topic.from) return w.day.outing(longest[0], topic.from, topic.to)
  if (topic.isJourney) return topic.to === home ? w.day.homeFrom(topic.from) : w.day.journey(topic.from, topic.to)
  if (topic.places.length) return w.list(topic.places)
  return topic.to === home && stays.some((s) => s.place.id === homePlace) ? w.day.home : w.day.inTown(topic.to)
}

/** The same with the distance travelled, or with the run if that was most of it. */
export function dayTitle(life: Life | null | undefined, day: DayNumber, parts: Part[]): string {
  const metres = metresOf(parts)
  const run = metresOf(parts.filter((p) => p.kind === 'move' && p.move.mode === 'run'))
  if (run > metres / 2 && parts.some((p) => p.kind === 'stay')) return `${dayTopic(life, day, parts)}, ${w.day.run(run)}`
  return metres > FEW_METRES ? `${dayTopic(life, day, parts)}, ${distanceText(metres)}` : dayTopic(life, day, parts)
}

/** Today, which is not over: it is about the way that goes on, or about the place at which the person has arrived. */
export function todayTitle(life: Life | null | undefined, day: DayNumber, parts: Part[]): string {
  const open = parts.reduce((sum, p) => sum + (p.kind === 'gap' ? (p.metres ?? 0) : 0), 0)
  const metres = metresOf(parts) + open
  const places = parts.flatMap((p) => (p.kind === 'stay' ? [p.stay.place] : []))
  const last = places.at(-1)
  const usual = dayTopic(life, day, parts)
  const topic = open ? w.day.onTheWay : usual === w.day.home && last && last.id !== places[0]?.id ? last.name : usual
  return metres > FEW_METRES ? `${topic}, ${w.day.soFar(distanceText(metres))}` : topic
}

/** A day without a known place, by its longest workout; undefined when there was none. */
export function workoutTitle(entries: Entry[]): string | undefined {
  const [longest] = entries.filter((e) => familyOf(e) === 'workout').toSorted((a, b) => (b.distanceMeters ?? 0) - (a.distanceMeters ?? 0))
  return longest && w.entries.workout(longest.title || w.entries.untitled.workout, longest.distanceMeters)
}

/** A day without a timeline, by its longest workout, or else by its steps and most frequent entries; undefined if it is empty. */
export function contentTitle(entries: Entry[], values: Series[]): string | undefined {
  const kinds: Record<string, number> = {}
  for (const { kind } of entries) kinds[kind] = (kinds[kind] ?? 0) + 1
  const families = countsOf(kinds).filter(([family]) => family !== 'measure' && family !== 'sleep').sort((a, b) => b[1] - a[1])
  if (kinds['place']) families.push(['place', kinds['place']])
  const steps = values.find((s) => s.kind === 'steps')?.points[0]?.value
  const topics = [...(steps ? [w.entries.steps(steps)] : []), ...families.map(([family, n]) => w.entries.many[family](n))]
  return workoutTitle(entries) ?? (topics.length ? w.list(topics.slice(0, 2)) : values.length || entries.length ? w.vitals.data : undefined)
}

/** A town in an address. */
export const townId = (t: { name: string; country: string }): string => `${t.country}.${t.name}`
