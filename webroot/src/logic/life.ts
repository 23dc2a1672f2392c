import type { Overview, Town } from '../api/types'
import { type DayNumber, dayOf, isoOf, today } from '../words/format'

/** No town: nobody knows where the person slept. */
export const UNKNOWN = -1

/** Nights away from home that follow each other. `from` is the day one left, `to` the day one came back. */
export interface Trip {
  /** The user's own title. */
  name?: string
  from: DayNumber
  to: DayNumber
  nights: number
  stops: { town: number; nights: number }[]
  /** The towns where one lived before and after. */
  start: number
  end: number
}

/** Some days, both included. */
export interface Period {
  from: DayNumber
  to: DayNumber
}

/** A life, day by day. A day belongs to the town in which the person slept after it. */
export class Life {
  readonly first: DayNumber
  readonly last: DayNumber
  readonly towns: Town[]
  readonly trips: Trip[]
  readonly homes: { from: DayNumber; to: DayNumber; town: number; place: string | undefined }[]
  /** Kilometres travelled on each day since the first. */
  readonly km: number[]
  /** The years to show. A long run of empty ones, as before a misdated photo, is left out. */
  readonly years: number[]
  readonly #nights: Int16Array
  readonly #others: Uint8Array
  readonly #lastSeen: Uint8Array
  readonly #transit: Uint8Array
  readonly #homeOf: Int16Array
  readonly #tripOf: Int16Array

  constructor(readonly overview: Overview) {
    this.first = dayOf(overview.first)
    this.last = this.first + overview.days - 1
    this.towns = overview.towns
    this.km = overview.km
    this.#nights = new Int16Array(overview.days)
    let at = 0
    for (const [town, days] of overview.nights) {
      this.#nights.fill(town, at, at + days)
      at += days
    }
    this.homes = overview.homes.map((h) => ({ from: dayOf(h.from), to: dayOf(h.to), town: h.town, place: h.place }))
    this.#lastSeen = new Uint8Array(overview.days)
    for (const [first, days] of overview.last_seen ?? []) this.#lastSeen.fill(1, first, first + days)
    this.#transit = new Uint8Array(overview.days)
    for (const [first, days] of overview.transit ?? []) this.#transit.fill(1, first, first + days)
    this.#others = new Uint8Array(overview.days)
    for (const [first, days] of overview.other_days ?? []) this.#others.fill(1, first, first + days)
    this.years = shownYears(yearOf(this.first), yearOf(this.last), new Set(overview.other_days ? overview.years.map((y) => y.year) : []))
    this.#homeOf = new Int16Array(overview.days).fill(UNKNOWN)
    for (const h of this.homes) this.#homeOf.fill(h.town, Math.max(0, h.from - this.first), Math.max(0, h.to - this.first + 1))
    this.#tripOf = new Int16Array(overview.days).fill(-1)
    this.trips = overview.trips.map((t, i) => {
      const [from, to] = [dayOf(t.from), dayOf(t.to)]
      this.#tripOf.fill(i, from - this.first, Math.max(to, from + 1) - this.first)
      const slept = this.#stops(from, to)
      const stops = slept.length ? slept : t.stops.map(([town, nights]) => ({ town, nights }))
      return { ...(t.name && { name: t.name }), from, to, nights: t.nights, stops: stops.filter((s) => s.town !== UNKNOWN), start: this.home(Math.max(this.first, from)), end: this.home(Math.min(this.last, to)) }
    })
  }

  /** The towns in which one slept between two days, in their order, without those where one lived. */
  #stops(from: DayNumber, to: DayNumber): Trip['stops'] {
    const stops: Trip['stops'] = []
    for (let day = from; day < to; day++) {
      const town = this.night(day)
      if (this.isInTransit(day) || (town !== UNKNOWN && !this.isAway(day))) continue
      const last = stops.at(-1)
      if (last?.town === town) last.nights++
      else stops.push({ town, nights: 1 })
    }
    return stops
  }

  /** The number of days of which something is known. */
  get days(): number {
    return this.daysIn(this.all)
  }

  /** The same for a period. */
  daysIn(p: Period): number {
    let known = 0
    for (let day = p.from; day <= p.to; day++) if (this.night(day) !== UNKNOWN || this.isOther(day)) known++
    return known
  }

  /** Whether a day is known only from other records than stays and moves. */
  isOther(day: DayNumber): boolean {
    return !!this.#others[day - this.first]
  }

  /** The last day that is known from stays or moves. */
  get lastLocated(): DayNumber | undefined {
    const index = this.#nights.findLastIndex((town, i) => town !== UNKNOWN && !this.#others[i])
    return index < 0 ? undefined : this.first + index
  }

  /** Whether any day is known from stays or moves. */
  get hasTimeline(): boolean {
    return !this.overview.other_days || !!this.overview.bounds
  }

  get all(): Period {
    return { from: this.first, to: this.last }
  }

  has(day: DayNumber): boolean {
    return day >= this.first && day <= this.last
  }

  /** The town in which one slept after a day, or UNKNOWN. */
  night(day: DayNumber): number {
    return this.#nights[day - this.first] ?? UNKNOWN
  }

  /** Whether the night after a day was spent travelling. `night` is then the town that one came to. */
  isInTransit(day: DayNumber): boolean {
    return !!this.#transit[day - this.first]
  }

  /** Whether the night after a day was spent in the town of `night`, and one was not only last seen or heading there. */
  slept(day: DayNumber): boolean {
    return this.night(day) !== UNKNOWN && !this.#lastSeen[day - this.first] && !this.isInTransit(day)
  }

  /** The id of the place that was home. */
  homePlace(day: DayNumber): string | undefined {
    return this.homes.find((h) => h.from <= day && day <= h.to)?.place
  }

  /** The town in which one lived, or UNKNOWN. */
  home(day: DayNumber): number {
    return this.#homeOf[day - this.first] ?? UNKNOWN
  }

  isAway(day: DayNumber): boolean {
    const night = this.night(day)
    return night !== UNKNOWN && night !== this.home(day)
  }

  trip(day: DayNumber): Trip | undefined {
    return this.trips[this.#tripOf[day - this.first] ?? -1]
  }

  /** The trip that a link means. It has the first day of the trip, which may since have been merged or have shifted. */
  findLinkedTrip(day: DayNumber): Trip | undefined {
    return this.trip(day) ?? this.trips.find((t) => t.to === day) ?? this.trip(day + 1)
  }

  /** The trips of which at least one night lies in a period. */
  tripsIn(p: Period): Trip[] {
    return this.trips.filter((t) => t.from <= p.to && (t.to > p.from || t.from === p.from))
  }

  /** Number of nights in each town, the town with most of them first. */
  nightsIn(p: Period): { town: number; nights: number }[] {
    return this.#count(p, (day) => this.night(day) !== UNKNOWN)
  }

  /** The same, without the days on which one was only seen in a town. */
  sleptIn(p: Period): { town: number; nights: number }[] {
    return this.#count(p, (day) => this.slept(day))
  }

  #count(p: Period, counts: (day: DayNumber) => boolean): { town: number; nights: number }[] {
    const nights = new Map<number, number>()
    for (let day = Math.max(p.from, this.first); day <= Math.min(p.to, this.last); day++) {
      if (counts(day)) nights.set(this.night(day), (nights.get(this.night(day)) ?? 0) + 1)
    }
    return [...nights].map(([town, n]) => ({ town, nights: n })).sort((a, b) => b.nights - a.nights)
  }

  /** Codes of the countries in which the person was. */
  countriesIn(p: Period): string[] {
    const [from, to] = [p.from - this.first, p.to - this.first]
    return this.overview.countries.filter((c) => c.days.some(([first, n]) => first <= to && first + n > from)).map((c) => c.code)
  }

  /** The towns that were home in a period, in order, each once. */
  homesIn(p: Period): number[] {
    return [...new Set(this.homes.filter((h) => h.from <= p.to && h.to >= p.from).map((h) => h.town))]
  }
}

/** More empty years in a row are left out. */
const MOST_EMPTY_YEARS = 2

/** The years from one to another, without long runs that are not known. If none is known, all are. */
export function shownYears(from: number, to: number, known: Set<number>): number[] {
  const all = Array.from({ length: to - from + 1 }, (_, i) => from + i)
  return all.filter((year) => {
    const [before, after] = [all.findLast((y) => y <= year && known.has(y)), all.find((y) => y >= year && known.has(y))]
    return before === undefined || after === undefined || after - before <= MOST_EMPTY_YEARS + 1
  })
}

/** The same date in each year of a life; undefined where there is no such day, as on 29 February. */
export function sameDate(life: Life, day: DayNumber): { year: number; exists: boolean; day: DayNumber | undefined }[] {
  const monthAndDay = isoOf(day).slice(4)
  return life.years.map((year) => {
    const iso = `${year}${monthAndDay}`
    const same = Number.isNaN(Date.parse(iso)) ? undefined : dayOf(iso)
    const exists = same !== undefined && isoOf(same) === iso
    return { year, exists, day: exists && life.has(same) ? same : undefined }
  })
}

/** The day to begin with: this date in the latest year in which one was away, or the last day with a location. */
export function memorable(life: Life, now: DayNumber = today()): DayNumber {
  const away = sameDate(life, now).flatMap(({ day }) => (day !== undefined && day !== now && life.isAway(day) ? [day] : []))
  return away.at(-1) ?? life.lastLocated ?? life.last
}

export const yearOf = (day: DayNumber): number => new Date(day * 86_400_000).getUTCFullYear()
export const monthOf = (day: DayNumber): number => new Date(day * 86_400_000).getUTCMonth()
export const startOfYear = (year: number): DayNumber => Date.UTC(year, 0, 1) / 86_400_000

/** The same date some years later; 29 February becomes the 28th. */
export function addYears(day: DayNumber, years: number): DayNumber {
  const d = new Date(day * 86_400_000)
  const month = d.getUTCMonth()
  d.setUTCFullYear(d.getUTCFullYear() + years)
  if (d.getUTCMonth() !== month) d.setUTCDate(0)
  return d.getTime() / 86_400_000
}

/** The ways of a trip from town to town: from home, over all stops, and back. */
export function legs(t: Trip): [from: number, to: number][] {
  const towns = [t.start, ...t.stops.map((s) => s.town), t.end].filter((town) => town !== UNKNOWN)
  return towns.slice(1).flatMap((to, i): [number, number][] => (towns[i] === undefined || towns[i] === to ? [] : [[towns[i], to]]))
}
