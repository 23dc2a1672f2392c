import type { HistoryQuery } from '../api/answers'
import { ME } from '../logic/people'
import { country } from '../logic/titles'
import { formatCategory } from '../places/categories'
import { w } from '../words'
import type { DayPart, Phrases, ValueOf } from '../words/answer-phrases'
import { dayOf, isoOf, monthYear } from '../words/format'
import { describeRange } from './amounts'
import { formatClock, formatDay, isVenue, nameWeekday, translatePlace, WEEKDAYS } from './names'
import { describeRelation, findRelated } from './relations'
import { chooseTopic, findQuantity, isAboutStays, isDaily, lookUp } from './topics'

const SERVICES: Record<ValueOf<'service'>, string> = {
  whatsapp: 'WhatsApp', telegram: 'Telegram', sms: 'SMS', imessage: 'iMessage', netflix: 'Netflix', youtube: 'YouTube', spotify: 'Spotify',
  x: 'X', facebook: 'Facebook', instagram: 'Instagram', chrome: 'Chrome', firefox: 'Firefox', safari: 'Safari',
}
const DAY_PARTS: Record<string, DayPart> = { '05:00-12:00': 'morning', '12:00-17:00': 'afternoon', '17:00-22:00': 'evening', '22:00-05:00': 'night' }

const isCountryCode = (text: string): boolean => /^[A-Z]{2}$/.test(text)
export const joinPhrases = (...phrases: (string | false | undefined)[]): string => phrases.filter(Boolean).join(' ')

function describePeriod({ from, to }: HistoryQuery): string {
  if (!from || !to) return from || to ? w.answers.conditions.period(from ? 'since' : 'until', formatDay(from), formatDay(to)) : ''
  if (from.endsWith('-01-01') && to === `${from.slice(0, 4)}-12-31`) return w.answers.conditions.period('year', from.slice(0, 4), '')
  if (from === `${to.slice(0, 7)}-01` && isoOf(dayOf(to) + 1).endsWith('-01')) return w.answers.conditions.period('month', monthYear(dayOf(from)), '')
  return w.answers.conditions.period(from === to ? 'day' : 'range', formatDay(from), formatDay(to))
}

function describeWeekdays({ weekdays = [] }: HistoryQuery): string {
  const days = WEEKDAYS.filter((day) => weekdays.includes(day))
  if (days.length === 5 && days.at(-1) === 'friday') return w.answers.conditions.workdays
  return days.length ? w.answers.conditions.weekdays(days.map(nameWeekday)) : ''
}

function describePlace(query: HistoryQuery): string {
  const { place = '', place_id: id = '', direction, subject, operation } = query
  if (!place && !id) return ''
  const isDestination = subject === 'trips' || (subject === 'purchases' && ['flight', 'train', 'bus'].includes(query.kind ?? '')) || (subject === 'homes' && (operation === 'first' || operation === 'last'))
  const way = direction === 'to' || direction === 'from' ? direction : isDestination ? 'to' : undefined
  return w.answers.conditions.place(isCountryCode(id) ? country(id) : translatePlace(place), id === 'abroad' ? id : isVenue(query) ? 'venue' : 'area', id, way)
}

function describeKindOfPlace(query: HistoryQuery): string {
  if (!query.kind || !isAboutStays(query)) return ''
  const code = query.kind.replaceAll(' ', '_')
  const name = lookUp(w.answers.placeKinds, code) ?? formatCategory(code)
  return query.by === 'place' ? w.answers.conditions.ofKind(name) : w.answers.conditions.atKind(name)
}

function describeHours({ hours }: HistoryQuery): string {
  if (!hours) return ''
  const { dayParts, after, before, between } = w.answers.conditions
  const [start = '', end = ''] = hours.split('-')
  const part = DAY_PARTS[hours]
  if (part) return dayParts[part]
  if (end === '24:00' || end === '00:00') return after(formatClock(start))
  return start === '00:00' ? before(formatClock(end)) : between(formatClock(start), formatClock(end))
}

/** Whether the limits apply to the total of a day, and not to a single record. */
function limitsDays(query: HistoryQuery): boolean {
  const { operation, measure, by, bounded = '' } = query
  const isDailyTotal = operation === 'count' && measure === 'days' && by === 'day' && ['distance', 'duration', 'energy', 'elevation', 'amount'].includes(bounded)
  return isDaily(query) || bounded === 'count' || isDailyTotal
}

/** The limits as they follow the noun of what they apply to: "of over 10 km", or "(heart rate over 150 bpm)". */
function describeLimits(query: HistoryQuery): string {
  const [range, quantity] = [describeRange(query), findQuantity(query, query.bounded)]
  return range && (quantity ? w.answers.conditions.ofQuantity(quantity.name, range) : w.answers.conditions.ofSize(range))
}

/** The records of a question in the plural, as in "days without runs". */
export function nameRecords(query: HistoryQuery): string {
  const [topic, series] = [chooseTopic(query), findQuantity(query, undefined)]
  if (series) return w.answers.conditions.readingsOf(series.name)
  return topic === 'sleep' ? w.answers.conditions.sleepData : w.answers.nouns[topic][1]
}

/** Says which days a question selects, such as "with over 10,000 steps" or "without runs". It is empty if all count. */
export function describeDays(query: HistoryQuery): string {
  const { withAmount, withTotal, withRecords, without } = w.answers.conditions
  const [topic, range] = [chooseTopic(query), limitsDays(query) ? describeRange(query) : '']
  const isCounted = query.bounded === 'count' || topic === 'steps' || topic === 'floors'
  if (query.without) return without(range && isCounted ? range : joinPhrases(nameRecords(query), range && describeLimits(query)))
  if (!range) return ''
  const quantity = findQuantity(query, query.bounded)
  if (quantity) return withRecords(`${range} (${quantity.name})`)
  return isCounted ? withAmount(range) : withTotal(topic, range)
}

/** Lists the conditions that follow the noun of the records. */
export function listObjects(query: HistoryQuery): string[] {
  const { subject, person, direction, service, artist, track, title, shows, currency } = query
  const { conditions } = w.answers
  return [
    shows && w.answers.photoContent.condition(shows),
    title && conditions.title(title, subject), (artist ?? track) && conditions.music(artist, track),
    subject === 'birthdays' ? (query.person_id ?? person) && conditions.owner(query.person_id === ME ? undefined : person) : person && conditions.person(person, direction),
    service && conditions.service(SERVICES[service], subject), !limitsDays(query) && describeLimits(query),
    !query.bounded && currency && conditions.currency(currency),
  ].flatMap((phrase) => phrase || [])
}

export function buildPhrases(query: HistoryQuery): Phrases {
  const { conditions } = w.answers
  const related = findRelated(query)
  const relation = related && describeRelation(query, buildPhrases(related), describeDays(related)).replace(/ +/g, ' ').trim()
  return {
    query,
    topic: chooseTopic(query),
    quantity: findQuantity(query, query.measure),
    object: joinPhrases(...listObjects(query)),
    where: joinPhrases(describeKindOfPlace(query), describePlace(query)),
    hours: describeHours(query),
    when: joinPhrases(describeWeekdays(query), describePeriod(query), relation, query.time && conditions.time(formatClock(query.time))),
  }
}
