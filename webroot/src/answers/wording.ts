import type { Answer, GroupRow, HistoryQuery, RecordRow } from '../api/answers'
import { ME } from '../logic/people'
import { w } from '../words'
import { embolden, type Phrases } from '../words/answer-phrases'
import { count, dayOf, today } from '../words/format'
import { locale } from '../words/locale'
import { townName } from '../words/towns'
import { countNoun, describeRange, formatAmount, formatRow } from './amounts'
import { listSides, nameSides } from './interpretation'
import { capitalise, formatDay, formatHour, hasTitles, nameGroup, nameRecord, translateCode, translatePlace } from './names'
import { buildPhrases, describeDays, joinPhrases, nameRecords } from './phrases'
import { chooseGroupNoun, chooseTopic, findQuantity, isAboutStays, isDaily } from './topics'

/** The series whose daily values are totals. Those of the others are means. */
const SUMMED = /^(distance|elevation|awake|\w*energy|\w+_sleep)$/
/** The series that are rarely measured twice a day, so that a day's mean needs no mention. */
const STEADY = ['weight', 'height', 'body_fat']

const listRecords = ({ rows = [] }: Answer): RecordRow[] => rows.filter((row) => 'start' in row)
const listGroups = ({ rows = [] }: Answer): GroupRow[] => rows.filter((row): row is GroupRow => !('start' in row))
const isFuture = ({ date, interpretation }: Answer): boolean => interpretation.operation === 'next' || (!!date && dayOf(date) > today())
const describeTowns = (towns: string[]): string => w.answers.conditions.place(new Intl.ListFormat(locale.tag).format(new Set(towns.map((town) => townName(town)))), 'area', '')

/** Adds the days that the question selects to its other conditions, for the forms that are not about those days. */
function addDays(phrases: Phrases): Phrases {
  const days = describeDays(phrases.query)
  return days ? { ...phrases, hours: joinPhrases(phrases.hours, w.answers.conditions.onDays(days)) } : phrases
}

function describeWhereabouts(rows: RecordRow[]): string {
  const [first] = rows
  if (first?.mode) return w.answers.sentences.moving([translateCode(w.modes, first.mode), translatePlace(first.name)].filter(Boolean).join(', '))
  const towns = rows.flatMap((row) => row.town ?? [])
  if (!first || (towns.length && (rows.length > 1 || first.from_photos))) return describeTowns(towns)
  const venue = w.answers.conditions.place(w.placeName(first.name), first.from_photos ? 'area' : 'venue', '')
  return towns.every((town) => venue.includes(town)) ? venue : `${venue} ${describeTowns(towns)}`
}

function describeOccasion(answer: Answer, phrases: Phrases): string {
  const { sentences, conditions } = w.answers
  const { query, topic, quantity } = phrases
  const day = formatDay(answer.date)
  if (quantity && answer.value !== undefined) return sentences.quantity.occasion(addDays(phrases), embolden(formatAmount(answer, answer.value)), day)
  if (topic === 'birthdays') return sentences.birthday(phrases, embolden(day), isFuture(answer), query.person_id === ME)
  const days = describeDays(query) || (topic === 'steps' || topic === 'floors' ? conditions.withRecords(nameRecords(query)) : '')
  return days ? sentences.selectedDay(phrases, days, embolden(day)) : sentences.occasion(phrases, embolden(day), isFuture(answer))
}

function describeExtreme(answer: Answer, phrases: Phrases): string {
  const { sentences } = w.answers
  const [amount, day] = [formatAmount(answer, answer.value ?? 0), formatDay(answer.date)]
  if (phrases.quantity) return sentences.quantity.extreme(phrases, embolden(amount), day)
  if (answer.unit === 'money' && !phrases.query.by) return sentences.money.extreme(phrases, embolden(amount), day)
  if (phrases.query.by || answer.unit === 'count') return sentences.extremeDay(phrases, amount, embolden(day))
  return sentences.extreme(phrases, embolden(amount), day, isFuture(answer))
}

function describeTotal(answer: Answer, plain: Phrases): string {
  const { sentences } = w.answers
  const { interpretation: query, value = 0, unit = 'count' } = answer
  const [amount, days, phrases] = [embolden(formatAmount(answer, value)), describeDays(query), addDays(plain)]
  const by = query.subject === 'countries' ? 'country' : query.by
  if (unit === 'money') return sentences.money.total(phrases, amount)
  if (unit === 'day' && plain.quantity && !query.without) return sentences.quantity.days(plain, amount, describeRange(query))
  if (unit === 'day' && days) return sentences.selectedDays(plain, amount, days)
  if (by && unit === 'count') return sentences.distinct(phrases, amount, by)
  if (phrases.quantity) return sentences.quantity.total(phrases, amount)
  if (unit === 'count' && !query.bounded) {
    if (phrases.topic === 'plays' && (query.artist ?? query.track)) return sentences.played(phrases, value)
    if (phrases.topic === 'visits' && phrases.where) return sentences.visited(phrases, value)
    if (phrases.topic === 'encounters' && query.person) return sentences.met(phrases, value)
  }
  return sentences.total(phrases, amount, unit)
}

/** A count of what photos seem to show is never a plain number. */
function describePhotoContent({ interpretation: query, value = 0 }: Answer, subject: string): string {
  const { about, some, none, noneFound } = w.answers.photoContent
  const { object, where, when } = buildPhrases({ ...query, shows: '' })
  const conditions = [object, where, when].filter(Boolean).join(' ')
  return value ? some(embolden(capitalise(about(value))), value, conditions, subject) : none(embolden(capitalise(noneFound)), conditions, subject)
}

function describeAverage(answer: Answer, phrases: Phrases): string {
  const { sentences, nouns } = w.answers
  const { query, topic, quantity } = phrases
  const amount = embolden(formatAmount(answer, answer.value ?? 0))
  const isOfNights = topic === 'sleep' || (topic === 'health' && answer.unit === 's')
  const per = nouns[query.by ?? (isOfNights ? 'night' : isDaily(query) ? 'day' : topic)][0]
  if (quantity && answer.unit !== 'day') return sentences.quantity.average(phrases, amount, SUMMED.test(quantity.code) ? per : '')
  const average = sentences.average(amount, per)
  if (answer.unit === 'money') return sentences.money.total(phrases, average)
  return query.subject === 'countries' ? sentences.distinct(phrases, average, 'country') : sentences.total(phrases, average, answer.unit ?? 'count')
}

function describeRanking(answer: Answer): string {
  const { sentences, conditions } = w.answers
  const { interpretation: query, unit } = answer
  // The name of a place says more than its kind.
  const phrases = buildPhrases(query.by === 'place' && isAboutStays(query) ? { ...query, kind: '' } : query)
  const [top, second] = listGroups(answer)
  if (!top) return w.answers.reasons['no-match']
  const name = query.by === 'title' ? conditions.quote(top.name) : nameGroup(query, top)
  const [amount, days] = [formatRow(answer, top), describeDays(query)]
  const isTied = !!answer.ties || (top.value === second?.value && top.currency === second.currency)
  if (query.operation === 'rank' && top.code && phrases.topic === 'visits' && unit !== 'count' && second && !isTied) {
    return sentences.countries(addDays(phrases), embolden(countNoun(answer.total_rows ?? listGroups(answer).length, 'country')), conditions.place(name, 'area', top.code), amount)
  }
  if (query.operation === 'rank' && query.subject === 'sleep' && query.by === 'hour' && unit === 'day' && !isTied) {
    return sentences.bedtime(phrases, embolden(conditions.between(...formatHour(top.name))), amount)
  }
  return days && unit === 'day' ? sentences.leader({ ...phrases, quantity: undefined }, embolden(name), `${amount} ${days}`, isTied) : sentences.leader(addDays(phrases), embolden(name), amount, isTied)
}

function describeList(answer: Answer, phrases: Phrases): string {
  const rows = listRecords(answer)
  const total = answer.total_rows ?? rows.length
  const isOfTowns = phrases.topic === 'homes' && !phrases.where && !phrases.object && rows.length === total && rows.every((row) => row.name)
  if (isOfTowns) return w.answers.sentences.lived(phrases, describeTowns(rows.toSorted((a, b) => a.date.localeCompare(b.date)).map((row) => row.name)))
  return w.answers.sentences.total(phrases, embolden(countNoun(total, phrases.topic)), 'count')
}

/** The sentence opens with the times that the sides share. Their other shared conditions are in the line below it. */
function describeComparison(answer: Answer): string {
  const { comparison } = w.answers.sentences
  const sides = listSides(answer.interpretation)
  const names = nameSides(sides)
  const all = sides.map(buildPhrases)
  const rows = listGroups(answer).slice(0, sides.length).map((row, i) => {
    const { value } = row
    const side = sides[i] ?? answer.interpretation
    const isPlainCount = answer.unit === 'count' && names[i]?.hasNoun && !side.by && side.operation !== 'average'
    return { value, name: names[i]?.phrase ?? '', amount: isPlainCount ? count(value) : formatRow({ ...answer, interpretation: side }, row) }
  })
  const [first] = all
  if (!first || !rows[0]) return w.answers.reasons['no-match']
  const isShared = (read: (side: Phrases) => string | undefined): boolean => all.every((side) => read(side) === read(first))
  const phrases = {
    ...first,
    quantity: answer.unit !== 'day' && isShared((side) => side.quantity?.code) ? first.quantity : undefined,
    hours: isShared((side) => side.hours) ? first.hours : '',
    when: isShared((side) => side.when) ? first.when : '',
  }
  const most = Math.max(...rows.map(({ value }) => value))
  const [winners, others] = [rows.filter(({ value }) => value === most), rows.filter(({ value }) => value < most)]
  if (others.length) return comparison.ahead(phrases, winners, others)
  return comparison.equal(phrases, rows.map(({ name }) => name), [...new Set(rows.map(({ amount }) => amount))].join(', '))
}

/** Whether the question asks where the user went before or after something, so that the place is the result. */
const asksForNearestPlace = ({ interpretation: query, name }: Answer): boolean =>
  !!query.related && query.subject === 'visits' && (query.operation === 'first' || query.operation === 'last') && !query.place && !query.measure && !!name

function composeSentence(answer: Answer): string {
  if (answer.interpretation.shows) return describePhotoContent(answer, answer.interpretation.shows)
  const phrases = buildPhrases(answer.interpretation)
  if (asksForNearestPlace(answer)) return w.answers.sentences.stayed(phrases, w.answers.conditions.place(w.placeName(answer.name ?? ''), 'venue', ''))
  switch (answer.interpretation.operation) {
    case 'at': return w.answers.sentences.stayed(phrases, describeWhereabouts(listRecords(answer)))
    case 'first':
    case 'last':
    case 'next': return describeOccasion(answer, phrases)
    case 'largest':
    case 'smallest': return answer.date ? describeExtreme(answer, addDays(phrases)) : describeRanking(answer)
    case 'count':
    case 'total': return describeTotal(answer, phrases)
    case 'average': return describeAverage(answer, addDays(phrases))
    case 'rank': return describeRanking(answer)
    case 'list': return describeList(answer, phrases)
    case 'compare': return describeComparison(answer)
  }
}

/** Whether the whole result is taken from photos, and not only some of its days. */
function isFromPhotos(answer: Answer): boolean {
  if (answer.rows?.length) return answer.interpretation.operation === 'at' && answer.rows.every((row) => row.from_photos)
  return answer.date ? !!answer.evidence[0]?.from_photos : answer.unit === 'day' && !!answer.from_photos && answer.from_photos === answer.value
}

/** The name of the record that is the answer, unless the question has said it. */
function nameWinner({ interpretation: query, date, name = '' }: Answer): string {
  const asked = [query.place, query.person, query.title, query.artist, query.track]
  const isKnown = asked.some((text) => text?.toLowerCase() === name.toLowerCase()) || query.place?.startsWith(`${name},`) || (query.subject === 'birthdays' && !!query.person_id)
  return date && name && !isKnown && !isDaily(query) ? nameRecord(query, name) : ''
}

/** What the sentence about a single record leaves out: its amount, or that this is a mean. */
function describeValue(answer: Answer): string {
  const { interpretation: query, date, value = answer.amounts && 0 } = answer
  const quantity = findQuantity(query, query.measure)
  if (!date || value === undefined) return ''
  if (!quantity) return ['first', 'last', 'next'].includes(query.operation) ? formatAmount(answer, value) : ''
  return SUMMED.test(quantity.code) || STEADY.includes(quantity.code) ? '' : w.answers.sentences.means[isDaily(query) || query.by ? 'day' : 'workout']
}

/** The answer as one sentence, with `BOLD_MARK` around its result. A title ends it, and other details are in brackets. */
export function describeAnswer(answer: Answer): string {
  const name = asksForNearestPlace(answer) ? formatDay(answer.date) : nameWinner(answer)
  const title = hasTitles(answer.interpretation) ? name : ''
  const details = [!title && name, describeValue(answer), isFromPhotos(answer) && w.life.fromPhotos].filter(Boolean).join(', ')
  const sentence = composeSentence(answer).trim().replace(/ +(?= |, |\.$)/g, '').replace(/\.$/, '')
  return capitalise(`${sentence}${details && ` (${details})`}${title && `: ${embolden(title)}`}${/[.!?…]$/.test(title) ? '' : '.'}`)
}

function describeTies(query: HistoryQuery, ties: number): string {
  const topic = chooseTopic(query)
  const noun = query.by ? chooseGroupNoun(query, query.by) : topic === 'sleep' ? 'night' : isDaily(query) ? 'day' : topic
  return w.answers.ties(ties, w.answers.nouns[noun][ties === 1 ? 0 : 1])
}

/** Says which records an answer about money has used, and what it had to leave out. */
function describeMoney({ sources, unit, currency, payments_without_place: withoutPlace }: Answer): string[] {
  const { money } = w.answers
  if (!sources) return []
  return [
    money.basedOn(new Intl.ListFormat(locale.tag).format(sources.map((source) => money.sources[source]))), unit === 'money' && !currency && money.byCurrency,
    withoutPlace && money.withoutPlace(withoutPlace),
  ].flatMap((note) => note || [])
}

/** What else there is to know about an answer: its ties, the days from photos, and missing data. */
export function describeNotes(answer: Answer): string {
  const { ties, from_photos: photoDays, days_without_data: days, records_without_value: records, data_from: from, data_to: to } = answer
  return [
    ...describeMoney(answer), ties && describeTies(answer.interpretation, ties), photoDays && !isFromPhotos(answer) && w.answers.photoDays(photoDays),
    from && w.answers.dataFrom(formatDay(from)), to && w.answers.dataTo(formatDay(to)), days && w.answers.daysWithoutData(days), records && w.answers.recordsWithoutValue(records),
  ].filter(Boolean).join(' ')
}
