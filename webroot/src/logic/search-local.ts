import type { Place } from '../api/types'
import { w } from '../words'
import { type DayNumber, fullDay, isoOf, longDay, monthYear } from '../words/format'
import { emphasise, unmarked } from './highlight'
import { type Life, type Period, type Trip, yearOf } from './life'
import { byTown } from './places'
import { daysOf, highlight, matches } from './search'
import type { Row } from './search-rows'
import { country, townId, tripTitle } from './titles'
import type { Page, Route } from './url'

/** What the browser finds without the server, and the days spent there. `hue` is that of the town slept in. */
export interface LocalResults {
  rows: Row[]
  days: { day: DayNumber; hue: number | undefined }[]
}

export const NO_LOCAL_RESULTS: LocalResults = { rows: [], days: [] }

const PAGES: Page[] = ['life', 'map', 'places', 'countries', 'geofences', 'family', 'sharing', 'zones', 'trips', 'years', 'photos', 'mail', 'chats', 'people', 'vitals', 'documents', 'payments', 'add', 'devices', 'settings', 'status', 'about']

/** An excluded word or a filter such as `in:`, which only the server understands. */
const OPERATOR = /(^|\s)(-\S|(kind|in|trip|from|before|after|subject|label|has):)/i

/** A text, the codes of the visited countries that it names, and the period to search. */
interface Query {
  text: string
  countries: Set<string>
  period: Period | undefined
}

const inArea = (area: string) => emphasise(w.search.inArea(area), area)
const isFound = (town: { name: string; country: string }, q: Query) => matches(town.name, q.text) || q.countries.has(town.country)

export function buildDayRow(life: Life | null | undefined, day: DayNumber): Row {
  const town = life?.towns[life.night(day)]
  return { key: `day:${day}-${day}`, kind: 'day', title: unmarked(fullDay(day)), detail: town?.name ?? '', reason: unmarked(w.search.dateMatches), hue: town?.hue, to: { page: 'day', id: isoOf(day) } }
}

function dateRows(life: Life | null, text: string, now?: DayNumber): Row[] {
  return daysOf(text, now).flatMap(({ from, to }): Row[] => {
    const row = { key: `day:${from}-${to}`, kind: 'day', detail: '', reason: unmarked(w.search.dateMatches) }
    if (life && (to < life.first || from > life.last)) return []
    if (from === to) return [buildDayRow(life, from)]
    if (!life) return []
    const year = String(yearOf(from))
    const month: Route = { page: 'life', range: { from: isoOf(from), to: isoOf(to + 1) } }
    return [to - from > 300 ? { ...row, title: unmarked(year), to: { page: 'years', id: year } } : { ...row, title: unmarked(monthYear(from)), to: month }]
  })
}

/** The towns with the most nights first, then those that were only visited. */
function townRows(life: Life, places: Place[], q: Query): Row[] {
  const slept = life.nightsIn(q.period ?? life.all).flatMap(({ town, nights }) => life.towns.slice(town, town + 1).filter((t) => !t.from_photos).map((t) => ({ ...t, detail: w.nights(nights) })))
  const ids = new Set(slept.map(townId))
  const visited = byTown(places, 'time').filter((t) => !ids.has(townId(t))).map((t) => ({ ...t, detail: w.search.places(t.places.length) }))
  return [...slept, ...visited].filter((t) => isFound(t, q)).map((t) => ({
    key: `town:${townId(t)}`, kind: 'town', title: highlight(t.name || w.atSea, q.text), detail: t.detail, hue: t.hue, to: { page: 'places', id: townId(t) },
    reason: matches(t.name, q.text) ? unmarked(w.search.nameMatches) : inArea(country(t.country)),
  }))
}

/** Places with a matching name first, then those in a matching town or country. */
function placeRows(places: Place[], q: Query): Row[] {
  const row = (p: Place, reason: Row['reason']): Row => ({
    key: `place:${p.id}`, kind: 'place', title: highlight(p.name, q.text), detail: [p.town, w.places.visits(p.visits)].filter(Boolean).join(', '), reason, hue: p.hue, to: { page: 'place', id: p.id },
  })
  const [named, located]: [Row[], Row[]] = [[], []]
  for (const p of places) {
    if (matches(p.name, q.text)) named.push(row(p, unmarked(w.search.nameMatches)))
    else if (matches(p.town, q.text)) located.push(row(p, inArea(p.town)))
    else if (q.countries.has(p.country_code)) located.push(row(p, inArea(country(p.country_code))))
  }
  return [...named, ...located]
}

function tripRows(life: Life, q: Query): Row[] {
  const row = (t: Trip, reason: Row['reason'], hue?: number): Row => ({
    key: `trip:${isoOf(t.from)}`, kind: 'trip', title: highlight(tripTitle(life, t), q.text), detail: `${longDay(t.from)}, ${w.nights(t.nights)}`, reason, hue, to: { page: 'trip', id: isoOf(t.from) },
  })
  return life.tripsIn(q.period ?? life.all).toReversed().flatMap((t) => {
    const towns = t.stops.flatMap((stop) => life.towns[stop.town] ?? [])
    if (t.name && matches(t.name, q.text)) return [row(t, unmarked(w.search.nameMatches), towns[0]?.hue)]
    const town = towns.find((stop) => isFound(stop, q))
    if (town) return [row(t, emphasise(w.search.stayedIn(town.name || w.atSea), town.name), town.hue)]
    // Every trip begins and ends in a home country, which is therefore no reason to list it.
    const homes = [t.start, t.end].map((home) => life.towns[home]?.country)
    const crossed = life.countriesIn(t).find((code) => q.countries.has(code) && !homes.includes(code))
    return crossed ? [row(t, emphasise(w.search.visited(country(crossed)), country(crossed)), towns[0]?.hue)] : []
  })
}

function daysThere(life: Life, q: Query): LocalResults['days'] {
  const days = new Map<DayNumber, number | undefined>()
  for (const [first, length] of life.overview.countries.filter((c) => q.countries.has(c.code)).flatMap((c) => c.days)) {
    for (let i = 0; i < length; i++) days.set(life.first + first + i, undefined)
  }
  const hues = life.towns.map((town) => (isFound(town, q) ? town.hue : undefined))
  for (let day = life.first; day <= life.last; day++) if (hues[life.night(day)] !== undefined) days.set(day, hues[life.night(day)])
  return [...days].map(([day, hue]) => ({ day, hue }))
}

/**
 * Finds dates, towns, countries, derived places, trips and pages. With a period, only towns and trips are listed, because the
 * browser does not know when a place was visited; `days` always covers all time.
 */
export function searchLocally(life: Life | null, places: Place[], text: string, period?: Period, now?: DayNumber): LocalResults {
  if (!text.trim() || OPERATOR.test(text)) return NO_LOCAL_RESULTS
  const dates = period ? [] : dateRows(life, text, now)
  const pages = PAGES.filter((page) => !period && matches(w.pages[page], text)).map((page): Row => ({
    key: `page:${page}`, kind: 'page', title: highlight(w.pages[page], text), detail: '', reason: unmarked(w.search.nameMatches), to: { page },
  }))
  if (!life) return { rows: [...dates, ...pages], days: [] }
  const codes = new Set([...life.towns.map((t) => t.country), ...life.overview.countries.map((c) => c.code), ...places.map((p) => p.country_code)])
  const q: Query = { text, period, countries: new Set([...codes].filter((code) => matches(country(code), text))) }
  const listed = period ? [] : places
  return { rows: [...dates, ...townRows(life, listed, q), ...placeRows(listed, q), ...tripRows(life, q), ...pages], days: daysThere(life, q) }
}
