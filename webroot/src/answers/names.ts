import type { GroupRow, HistoryQuery } from '../api/answers'
import CAPITALS from '../logic/capitals.json'
import { withTownNames } from '../logic/search-rows'
import { country } from '../logic/titles'
import { w } from '../words'
import { clock, dayOf, dayRange, longDay, monthYear, weekdayName } from '../words/format'
import { townName } from '../words/towns'

export const WEEKDAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'] as const
const A_MONDAY = dayOf('2024-01-01')
const ENGLISH_COUNTRIES = new Intl.DisplayNames('en', { type: 'region' })
const SUBJECTS_WITH_TITLES = ['watches', 'events', 'posts', 'searches', 'pages', 'notes', 'plays', 'workouts', 'spending', 'purchases']
const SUBJECTS_WITH_PEOPLE = ['contact', 'birthdays']

export const formatDay = (date: string | undefined): string => (date ? longDay(dayOf(date)) : '')
export const nameWeekday = (code: string): string => weekdayName(A_MONDAY + WEEKDAYS.findIndex((day) => day === code))
export const translateCode = (names: Record<string, string>, code: string): string => names[code] ?? code
export const formatClock = (time: string): string => clock(`2000-01-01T${time}Z`, 'UTC')
const formatFullHour = (hour: number): string => formatClock(`${String(hour).padStart(2, '0')}:00`)
/** The start and the end of an hour such as `07`. */
export const formatHour = (hour: string): [string, string] => [formatFullHour(Number(hour)), formatFullHour(Number(hour) + 1)]
export const capitalise = (text: string): string => text.replace(/^./, (initial) => initial.toUpperCase())

/** Whether the question names one place, which has its own page, and not an area. */
export const isVenue = ({ place_id: id }: HistoryQuery): boolean => !!id && id !== 'abroad' && !/^[A-Z]{2}(\.|$)/.test(id)

/** Translates the name of a place, a list of towns, or both ends of a move. */
export const translatePlace = (name: string): string => name.split(' – ').map((end) => withTownNames(w.placeName(end))).join(' – ')

export function nameGroup({ by }: HistoryQuery, { name, code }: GroupRow): string {
  switch (by) {
    case 'day': return formatDay(name)
    case 'week': return dayRange(dayOf(name), dayOf(name) + 6)
    case 'month': return monthYear(dayOf(`${name}-01`))
    case 'weekday': return nameWeekday(name)
    case 'hour': return formatHour(name).join('–')
    case 'mode': return translateCode(w.modes, name)
    case 'sport': return translateCode(w.answers.sports, name)
    case 'town': return townName(name)
    case 'place': return w.placeName(name)
    default: return code ? country(code) : name
  }
}

/** Translates the town of a place or the country of a town, which the server names in English. */
export function translateDetail({ by }: HistoryQuery, { detail = '' }: GroupRow): string {
  if (by !== 'town') return by === 'place' ? townName(detail) : detail
  const code = Object.keys(CAPITALS).find((known) => known === detail || ENGLISH_COUNTRIES.of(known) === detail)
  return code ? country(code) : detail
}

/** Whether the name of a record is its title, and not a place or person. */
export const hasTitles = ({ subject }: HistoryQuery): boolean => SUBJECTS_WITH_TITLES.includes(subject)

/** Translates the name of a record if the lake derived it. Titles and people's names stay as they are. */
export const nameRecord = (query: HistoryQuery, name: string): string => (hasTitles(query) || SUBJECTS_WITH_PEOPLE.includes(query.subject) ? name : translatePlace(name))
