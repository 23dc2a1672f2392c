import type { FilterType, ParsedFilter, SearchRequest, SearchResponse } from '../api/search'
import { w } from '../words'
import { type DayNumber, dayOf, dayRange, isoOf, longDay, monthYear } from '../words/format'
import { type Life, type Period, yearOf } from './life'
import { isSameName, plain } from './search'
import { withOptions, withText } from './search-route'
import { kindTitle } from './search-rows'
import { country, tripTitle } from './titles'
import type { Route, SearchOptions } from './url'

/** An active filter, and the route without it. */
export interface Chip {
  type: FilterType
  label: string
  without: Route
}

/** Kinds that only the browser finds. */
const LOCAL_KINDS = ['day', 'town', 'page']

/** What to ask the server, or undefined if there is nothing to ask. */
export function requestOf(route: Route, zone: string): SearchRequest | undefined {
  const { kind, from, to, person, place, like, mode, sort, parse } = route.search ?? {}
  const q = route.find?.trim() ? route.find : ''
  if (![q, kind, from, to, person, place, like].some(Boolean) || LOCAL_KINDS.includes(kind ?? '')) return undefined
  return { q, zone, parse: !parse, kind, from, to, person, place, like, mode: like ? undefined : mode, sort }
}

/** The days that the options select, with both ends included. An open end is infinite. */
export const periodOf = ({ from, to }: SearchOptions): Period | undefined =>
  from || to ? { from: from ? dayOf(from) : -Infinity, to: to ? dayOf(to) - 1 : Infinity } : undefined

/** A period in the fewest words: a day, a month, a year, or both ends. */
export function periodLabel({ from, to }: Period): string {
  if (!Number.isFinite(from)) return w.search.until(longDay(to))
  if (!Number.isFinite(to)) return w.search.since(longDay(from))
  if (to < from) return `${longDay(from)} – ${longDay(to)}`
  const [first, after] = [isoOf(from), isoOf(to + 1)]
  if (first.endsWith('-01-01') && after.endsWith('-01-01')) return [...new Set([yearOf(from), yearOf(to)])].join('–')
  return first.endsWith('-01') && after.endsWith('-01') && to - from < 31 ? monthYear(from) : dayRange(from, to)
}

/** A place filter is a name, or the code of a country. */
export const placeLabel = (place: string): string => (/^[A-Z]{2}$/.test(place) ? country(place) : place)

function labelOf(type: FilterType, value: string): string {
  if (type === 'kind') return value.split(',').map(kindTitle).join(', ')
  if (type === 'place') return placeLabel(value)
  if (type.endsWith('has')) return w.search.attachment
  if (type !== 'time') return value
  const [from = '..', to = '..'] = value.split('/')
  return periodLabel({ from: from === '..' ? -Infinity : dayOf(from), to: to === '..' ? Infinity : dayOf(to) })
}

/** The names and dates of the trips of a filter, whose value has the first and last day of each. */
function labelTrips(value: string, life: Life | null | undefined): string {
  const periods = value.split(',').filter(Boolean)
  return periods.map((period) => {
    const [from = 0, to = 0] = period.split('/').map(dayOf)
    const trip = life?.trips.find((one) => one.from === from)
    const dates = periods.length > 1 ? monthYear(from) : dayRange(from, to)
    return life && trip ? `${tripTitle(life, trip)} (${dates})` : dates
  }).join('; ') || w.search.noTrip
}

/** The filters that the server recognised in `text`, then those of the URL. */
export function chipsOf(route: Route, text: string, parsed: ParsedFilter[], personName?: string, life?: Life | null): Chip[] {
  const options = route.search ?? {}
  const period = periodOf(options)
  const cut = ({ start, end }: ParsedFilter) => `${text.slice(0, start).trim()} ${text.slice(end).trim()}`.trim()
  return [
    ...parsed.map((filter) => ({ type: filter.type, label: filter.type === 'trip' ? labelTrips(filter.value, life) : labelOf(filter.type, filter.value), without: withText(route, cut(filter)) })),
    ...(['kind', 'person', 'place'] as const).flatMap((type) => (options[type] ? [{ type, label: (type === 'person' && personName) || labelOf(type, options[type]), without: withOptions(route, { [type]: undefined }) }] : [])),
    ...(period ? [{ type: 'time' as const, label: periodLabel(period), without: withOptions(route, { from: undefined, to: undefined }) }] : []),
  ]
}

const MAX_COUNTRY_WORDS = 3
const MAX_TYPED_WORDS = 12
const PREPOSITION = /(^|\s)(from|to|of|aus|von|nach)(\s+(the|der|den))?$/i

/** A visited country among other words, as in "invoice from Japan", and the search with it as a filter. */
export function suggestCountry(route: Route, text: string, codes: string[]): { name: string; route: Route } | undefined {
  const words = text.trim().split(/\s+/)
  if (words.length > MAX_TYPED_WORDS) return undefined
  const countries = codes.filter(Boolean).map((code) => ({ code, name: country(code) }))
  for (let length = MAX_COUNTRY_WORDS; length > 0; length--) {
    for (let at = 0; at + length <= words.length; at++) {
      const typed = words.slice(at, at + length).join(' ')
      const found = /^-|[:"]/.test(typed) ? undefined : countries.find(({ name }) => isSameName(name, typed))
      const rest = found && [words.slice(0, at).join(' ').replace(PREPOSITION, ''), ...words.slice(at + length)].join(' ').trim()
      if (found && rest) return { name: found.name, route: withOptions(withText(route, rest), { place: found.code }) }
    }
  }
  return undefined
}

/** The place of a question such as "when was I last in Tokyo", if that is all the server found in the query. */
export function askedPlace(parsed: ParsedFilter[]): string | undefined {
  const isQuestion = parsed.length === 2 && parsed.some(({ type, value }) => type === 'kind' && value === 'place,trip')
  return isQuestion ? parsed.find(({ type }) => type === 'place')?.value : undefined
}

/** The day of a query that has exactly one date. */
export function findAskedDay({ filters, answer, unanswered }: Pick<SearchResponse, 'filters' | 'answer' | 'unanswered'>): DayNumber | undefined {
  const question = (answer ?? unanswered)?.interpretation
  const ends = question ? [question.from, question.to] : filters.filter(({ type }) => type === 'time').flatMap(({ value }) => value.split('/'))
  return ends[0] && new Set(ends).size === 1 ? dayOf(ends[0]) : undefined
}

/** A text with its probable typos replaced. */
export const corrected = (text: string, corrections: { word: string; suggestion: string }[]): string =>
  text.replace(/[\p{L}\p{M}\p{N}]+/gu, (word) => corrections.find((c) => plain(c.word) === plain(word))?.suggestion ?? word)

/** Whether a question, as the server read it, no longer has a typo. */
export const isCorrectedIn = (question: string | undefined, typo: { word: string; suggestion: string }): boolean => !!question && corrected(question, [typo]) === question
