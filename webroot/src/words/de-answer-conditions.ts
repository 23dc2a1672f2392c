import { toDative, TOPICS } from './de-answer-nouns'
import type { conditions as english } from './en-answer-conditions'

/** The countries whose names take an article. */
const DECLINED_COUNTRIES: Record<string, [dative: string, accusative: string]> = {
  CH: ['der Schweiz', 'die Schweiz'], TR: ['der Türkei', 'die Türkei'], SK: ['der Slowakei', 'die Slowakei'], UA: ['der Ukraine', 'die Ukraine'], MN: ['der Mongolei', 'die Mongolei'],
  NL: ['den Niederlanden', 'die Niederlande'], US: ['den USA', 'die USA'], PH: ['den Philippinen', 'die Philippinen'], MV: ['den Malediven', 'die Malediven'],
  GB: ['dem Vereinigten Königreich', 'das Vereinigte Königreich'], DO: ['der Dominikanischen Republik', 'die Dominikanische Republik'],
  AE: ['den Vereinigten Arabischen Emiraten', 'die Vereinigten Arabischen Emirate'],
}

const SERVICE_PREPOSITIONS: Record<string, string> = { contact: 'per', pages: 'in' }
const TITLE_PREPOSITIONS: Record<string, string> = { watches: 'von', searches: 'nach' }

/** Keeps a time apart from a number that follows it. A time of the 12-hour clock has its own ending. */
const addUnit = (time: string): string => time.replace(/\d$/, '$&\u00a0Uhr')

export const conditions: typeof english = {
  place(name, kind, code, direction) {
    const declined = DECLINED_COUNTRIES[code]
    if (kind === 'abroad') return `${{ at: 'im', to: 'ins', from: 'aus dem' }[direction ?? 'at']} Ausland`
    if (kind === 'venue') return `${{ at: 'am', to: 'zum', from: 'vom' }[direction ?? 'at']} Ort „${name}“`
    if (direction === 'to') return declined ? `in ${declined[1]}` : `nach ${name}`
    return `${direction ? 'aus' : 'in'} ${declined?.[0] ?? name}`.replace(/^in dem /, 'im ')
  },
  period: (kind, first, last) =>
    ({ day: `am ${first}`, month: `im ${first}`, year: `im Jahr ${first}`, range: `vom ${first} bis zum ${last}`, since: `seit dem ${first}`, until: `bis zum ${last}` })[kind],
  weekdays: (names) => new Intl.ListFormat('de').format(names.map((name) => `${name.toLowerCase()}s`)),
  workdays: 'montags bis freitags',
  time: (time) => `um ${time}`,
  person: (name, direction) => `${direction === 'sent' ? 'an' : direction === 'received' ? 'von' : 'mit'} ${name}`,
  owner: (name) => (name ? `von ${name}` : 'dein eigener'),
  quote: (title) => `„${title}“`,
  service: (name, subject) => `${SERVICE_PREPOSITIONS[subject] ?? 'auf'} ${name}`,
  music: (artist, track) => `von ${[track && `„${track}“`, artist].filter(Boolean).join(' von ')}`,
  title: (words, subject) => `${TITLE_PREPOSITIONS[subject] ?? 'zum Stichwort'} „${words}“`,
  currency: (code) => `in ${code}`,
  atKind: (name) => `an einem Ort der Kategorie „${name}“`,
  ofKind: (name) => `der Kategorie „${name}“`,

  dayParts: { morning: 'am Morgen', afternoon: 'am Nachmittag', evening: 'am Abend', night: 'in der Nacht' },
  after: (time) => `nach ${addUnit(time)}`,
  before: (time) => `vor ${addUnit(time)}`,
  between: (start, end) => `zwischen ${start} und ${addUnit(end)}`,

  bounds: { over: 'über', atLeast: 'mindestens', under: 'unter', atMost: 'höchstens' },
  exactly: (amount) => `genau ${amount}`,
  bothBounds: (lower, upper) => `${lower} und ${upper}`,
  ofSize: (range) => `von ${toDative(range)}`,
  ofQuantity: (name, range) => `(${name} ${range})`,

  withAmount: (range) => `mit ${toDative(range)}`,
  withTotal: (topic, range) => (topic === 'sleep' ? `mit ${range} Schlaf` : `mit ${toDative(TOPICS[topic][1])} von insgesamt ${range}`),
  withRecords: (records) => `mit ${toDative(records)}`,
  without: (records) => `ohne ${records}`,
  sleepData: 'Schlafdaten',
  readingsOf: (name) => `Messwerte (${name})`,
  onDays: (days) => `an Tagen ${days}`,

  forRecords: (records) => `für ${records}`,
  overall: 'insgesamt',
}
