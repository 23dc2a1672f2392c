import { locale } from './locale'

const formats = new Map<string, Intl.DateTimeFormat>()

/** The format of the person's locale; it is made once. */
function dateFormat(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = locale.tag + JSON.stringify(options)
  const known = formats.get(key) ?? new Intl.DateTimeFormat(locale.tag, options)
  formats.set(key, known)
  return known
}

const numbers = new Map<string, Intl.NumberFormat>()
function numberFormat(digits: number): Intl.NumberFormat {
  const key = locale.tag + digits
  const known = numbers.get(key) ?? new Intl.NumberFormat(locale.tag, { maximumFractionDigits: digits })
  numbers.set(key, known)
  return known
}

/** Non-breaking space, which keeps a number and its unit on one line. */
const NBSP = '\u00a0'

export const count = (n: number): string => numberFormat(0).format(n)
/** A number with so many decimals at most. */
export const decimal = (n: number, digits: number): string => numberFormat(digits).format(n)

/** A percentage: 11% in English, 11 % in German. */
export const percentText = (percent: number, digits = 0): string => `${decimal(percent, digits)}${locale.tag.startsWith('en') ? '' : NBSP}%`

export function bytes(n: number): string {
  if (n < 1000) return `${n}${NBSP}B`
  const units = ['kB', 'MB', 'GB', 'TB']
  let v = n / 1000
  let i = 0
  while (v >= 999.5 && i < units.length - 1) {
    v /= 1000
    i++
  }
  return `${decimal(v, v < 10 ? 1 : 0)}${NBSP}${units[i]}`
}

/** A duration in its two largest units, without seconds from ten minutes on: 0.4 s, 3 min 5 s, 12 min, 2 h 10 min, 3 d 4 h. */
export function duration(seconds: number): string {
  if (seconds < 10) return `${decimal(Math.max(0, seconds), 1)}${NBSP}s`
  const s = Math.round(seconds)
  const parts: [number, string][] = [[86400, 'd'], [3600, 'h'], [60, 'min'], [1, 's']]
  const at = parts.findIndex(([size]) => s >= size)
  const [size, unit] = parts[at] ?? [1, 's']
  const first = Math.floor(s / size)
  const next = unit === 'min' && first >= 10 ? undefined : parts[at + 1]
  const rest = next ? Math.floor((s - first * size) / next[0]) : 0
  return `${first}${NBSP}${unit}${next && rest ? ` ${rest}${NBSP}${next[1]}` : ''}`
}

const METRES_PER_MILE = 1609.344

/** A distance as people say it: 60 m, 0.7 km, 14 km, 1,850 km; or in feet and miles. */
export function distanceText(metres: number): string {
  if (metres < (locale.miles ? 160 : 500)) return locale.miles ? `${count(metres * 3.28084)}${NBSP}ft` : `${count(metres)}${NBSP}m`
  const n = metres / (locale.miles ? METRES_PER_MILE : 1000)
  return `${numberFormat(n < 10 ? 1 : 0).format(n)}${NBSP}${locale.miles ? 'mi' : 'km'}`
}

/** A length of time as people say it: 55 min, 2 h 45 min, 8 h. */
export function spanText(milliseconds: number): string {
  const minutes = Math.max(1, Math.round(milliseconds / 60_000))
  if (minutes < 60) return `${minutes}${NBSP}min`
  const rest = minutes % 60
  return `${count(Math.floor(minutes / 60))}${NBSP}h${rest ? ` ${rest}${NBSP}min` : ''}`
}

const utc = (options: Intl.DateTimeFormatOptions) => dateFormat({ timeZone: 'UTC', ...options })
/** English needs no comma between weekday and date; some browsers write one. */
const plain = (text: string): string => (locale.tag.startsWith('en') ? text.replace(/^(\p{L}+), (?=\d)/u, '$1 ') : text)

/** A day as the number of days since 1970. */
export type DayNumber = number
const DAY = 86_400_000
export const dayOf = (iso: string): DayNumber => Math.floor(Date.parse(iso.slice(0, 10)) / DAY)
export const isoOf = (day: DayNumber): string => new Date(day * DAY).toISOString().slice(0, 10)
/** The day that it is now where the browser is. */
export const today = (now: number = Date.now()): DayNumber => Math.floor((now - new Date(now).getTimezoneOffset() * 60_000) / DAY)

/** A day from midnight to midnight, with the time zone, where the browser is. */
export function hereOn(day: DayNumber): { start: string; end: string; zone: string } {
  const midnight = (d: DayNumber) => new Date(`${isoOf(d)}T00:00`).toISOString()
  return { start: midnight(day), end: midnight(day + 1), zone: Intl.DateTimeFormat().resolvedOptions().timeZone }
}

const dayText = (options: Intl.DateTimeFormatOptions) => (day: DayNumber) => short(plain(utc(options).format(day * DAY)))
/** Saturday 12 October 2019 */
export const fullDay = dayText({ weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' })
/** 12 October 2019 */
export const longDay = dayText({ day: 'numeric', month: 'long', year: 'numeric' })
/** 12 October */
export const dayMonth = dayText({ day: 'numeric', month: 'long' })
/** 12 Oct */
export const shortDay = dayText({ day: 'numeric', month: 'short' })
export const shortDayAndYear = dayText({ day: 'numeric', month: 'short', year: 'numeric' })
/** Sat 12 */
export const weekdayAndDay = (day: DayNumber): string => `${utc({ weekday: 'short' }).format(day * DAY)} ${new Date(day * DAY).getUTCDate()}`
/** Saturday */
export const weekdayName = dayText({ weekday: 'long' })
/** October 2019 */
export const monthYear = dayText({ month: 'long', year: 'numeric' })
/** From one day to another, both included: 30 March – 18 April 2019. */
export const dayRange = (from: DayNumber, to: DayNumber): string =>
  utc({ day: 'numeric', month: 'long', year: 'numeric' }).formatRange(from * DAY, to * DAY)
/** Jan, Feb … */
export const monthNames = (): string[] => Array.from({ length: 12 }, (_, m) => short(utc({ month: 'short' }).format(Date.UTC(2020, m, 1))))
export const longMonthNames = (): string[] => Array.from({ length: 12 }, (_, m) => utc({ month: 'long' }).format(Date.UTC(2020, m, 1)))
/** Whether this locale writes 10/12/2019 for 12 October. */
export const isMonthFirst = (): boolean => utc({ dateStyle: 'short' }).formatToParts(0)[0]?.type === 'month'
/** The letters of the weekdays, the first day of the week first. */
export const weekdayLetters = (): string[] =>
  Array.from({ length: 7 }, (_, d) => utc({ weekday: 'narrow' }).format(Date.UTC(2023, 0, 1 + locale.firstWeekday + d)))

/** Shortens "Sept", the only month that this locale abbreviates to four letters. */
const short = (text: string): string => text.replace(/\bSept\b/, 'Sep')

/** A calendar day, given as an ISO date or instant (UTC). */
export const date = (iso: string): string => short(utc({ day: 'numeric', month: 'short', year: 'numeric' }).format(new Date(iso)))
export const month = (iso: string): string => short(utc({ month: 'short', year: 'numeric' }).format(new Date(iso)))

/** The clock time of an instant in a time zone (IANA name; the browser's own when left out). */
export function clock(at: string | number, zone?: string): string {
  const options: Intl.DateTimeFormatOptions = { hour: locale.hour12 ? 'numeric' : '2-digit', minute: '2-digit', hourCycle: locale.hour12 ? 'h12' : 'h23' }
  if (zone) options.timeZone = zone
  return dateFormat(options).format(new Date(at))
}

/** Time of day with seconds, and the date unless it is today. */
export function recentTime(at: string, now: number = Date.now()): string {
  const of = new Date(at)
  const time = dateFormat({ timeStyle: 'medium', hourCycle: 'h23' }).format(of)
  if (of.toDateString() === new Date(now).toDateString()) return time
  return `${short(dateFormat({ day: 'numeric', month: 'short' }).format(of))}, ${time}`
}

/** Today, yesterday, or the date, in the browser's time zone. */
export function recentDay(at: string | number, now: number = Date.now()): string {
  const day = new Date(at).toDateString()
  const named = (days: number) => new Intl.RelativeTimeFormat(locale.tag, { numeric: 'auto' }).format(days, 'day')
  if (day === new Date(now).toDateString()) return named(0)
  const yesterday = new Date(now)
  yesterday.setDate(yesterday.getDate() - 1)
  if (day === yesterday.toDateString()) return named(-1)
  return short(dateFormat({ day: 'numeric', month: 'short', year: 'numeric' }).format(new Date(at)))
}

/** Short name of the weekday in a time zone. */
export const weekday = (at: number, zone: string): string => dateFormat({ weekday: 'short', timeZone: zone }).format(at)

export const dateTime = (at: string | number): string =>
  dateFormat({ dateStyle: 'medium', timeStyle: 'short' }).format(new Date(at))

/** The local date and time in a time zone. */
export const zonedDateTime = (at: string, zone: string): string =>
  `${dateFormat({ dateStyle: 'medium', timeZone: zone }).format(new Date(at))}, ${clock(at, zone)}`

const SPELLINGS: Record<string, string> = { gpx: 'GPX', tcx: 'TCX', kml: 'KML', ios: 'iOS', json: 'JSON', utc: 'UTC', gps: 'GPS' }

/** Turns names such as IN_PASSENGER_VEHICLE, placeVisit, still-life or google.keep into words. */
export function words(name: string): string {
  const spaced = name.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/[_-]+|\.(?=[a-z])/gi, ' ').trim().toLowerCase()
  const [first = '', ...rest] = spaced.split(' ').map((w) => SPELLINGS[w] ?? w)
  return [SPELLINGS[first.toLowerCase()] ?? first.charAt(0).toUpperCase() + first.slice(1), ...rest].join(' ')
}

/** "1 record", "2 records". */
export const plural = (n: number, one: string, many = `${one}s`): string => `${count(n)} ${n === 1 ? one : many}`

/** The last part of a path, also within an archive. */
export const fileName = (path: string): string => path.split(/[/!]/).filter(Boolean).at(-1) ?? path

/** A number in a sentence: 7,988; 1.5 million. */
export const roughly = (n: number): string =>
  n < 1e6 ? count(n) : new Intl.NumberFormat(locale.tag, { notation: 'compact', compactDisplay: 'long', maximumFractionDigits: 1 }).format(n)
