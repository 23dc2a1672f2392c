import type { Bound, DayPart, PeriodKind, PlaceKind, Topic } from './answer-phrases'
import { lowerInitial, TOPICS } from './en-answer-nouns'

const COUNTRIES_WITH_ARTICLE = ['AE', 'BS', 'CF', 'DO', 'FO', 'GB', 'GM', 'KY', 'MV', 'NL', 'PH', 'SC', 'US']
const SERVICE_PREPOSITIONS: Record<string, string> = { contact: 'via', pages: 'in' }
const TITLE_PREPOSITIONS: Record<string, string> = { watches: 'of', searches: 'for' }

/** The conditions of a question as parts of a sentence. */
export const conditions = {
  place(name: string, kind: PlaceKind, code: string, direction?: 'to' | 'from'): string {
    if (kind === 'abroad') return direction === 'from' ? 'from abroad' : 'abroad'
    return `${direction ?? (kind === 'venue' ? 'at' : 'in')} ${COUNTRIES_WITH_ARTICLE.includes(code) ? 'the ' : ''}${name}`
  },
  period: (kind: PeriodKind, first: string, last: string) =>
    ({ day: `on ${first}`, month: `in ${first}`, year: `in ${first}`, range: `between ${first} and ${last}`, since: `since ${first}`, until: `up to ${last}` })[kind],
  weekdays: (names: string[]) => `on ${new Intl.ListFormat('en-GB').format(names.map((name) => `${name}s`))}`,
  workdays: 'from Monday to Friday',
  time: (time: string) => `at ${time}`,
  person: (name: string, direction?: string) => `${direction === 'sent' ? 'to' : direction === 'received' ? 'from' : 'with'} ${name}`,
  owner: (name: string | undefined) => (name ? `of ${name}` : 'your own'),
  quote: (title: string) => `“${title}”`,
  service: (name: string, subject: string) => `${SERVICE_PREPOSITIONS[subject] ?? 'on'} ${name}`,
  music: (artist?: string, track?: string) => `of ${[track && `“${track}”`, artist].filter(Boolean).join(' by ')}`,
  title: (words: string, subject: string) => `${TITLE_PREPOSITIONS[subject] ?? 'matching'} “${words}”`,
  currency: (code: string) => `in ${code}`,
  atKind: (name: string) => `at ${/^(?!uni)[aeiou]/i.test(name) ? 'an' : 'a'} ${lowerInitial(name)}`,
  ofKind: (name: string) => `of the type “${lowerInitial(name)}”`,

  dayParts: { morning: 'in the morning', afternoon: 'in the afternoon', evening: 'in the evening', night: 'at night' } satisfies Record<DayPart, string>,
  after: (time: string) => `after ${time}`,
  before: (time: string) => `before ${time}`,
  between: (start: string, end: string) => `between ${start} and ${end}`,

  bounds: { over: 'over', atLeast: 'at least', under: 'under', atMost: 'at most' } satisfies Record<Bound, string>,
  exactly: (amount: string) => `exactly ${amount}`,
  bothBounds: (lower: string, upper: string) => `${lower} and ${upper}`,
  ofSize: (range: string) => `of ${range}`,
  ofQuantity: (name: string, range: string) => `(${lowerInitial(name)} ${range})`,

  /** These follow the word "days". */
  withAmount: (range: string) => `with ${range}`,
  withTotal: (topic: Topic, range: string) => `with ${range} of ${topic === 'sleep' ? 'sleep' : TOPICS[topic][1]}`,
  withRecords: (records: string) => `with ${records}`,
  without: (records: string) => `without ${records}`,
  sleepData: 'recorded sleep',
  readingsOf: (name: string) => `a value for ${lowerInitial(name)}`,
  onDays: (days: string) => `on days ${days}`,

  forRecords: (records: string) => `for ${records}`,
  overall: 'overall',
}
