import type { Answer, HistoryQuery } from '../api/answers'
import { w } from '../words'
import type { AnchorPhrases, Phrases } from '../words/answer-phrases'
import { dayOf, dayRange } from '../words/format'
import { countNoun } from './amounts'
import { formatClock, formatDay, nameRecord } from './names'
import { chooseTopic, isDaily } from './topics'

const RANKS = ['first', 'last', 'next', 'largest', 'smallest'] as const

/** Returns the related query of a question. */
export const findRelated = ({ related }: HistoryQuery): HistoryQuery | undefined => related as HistoryQuery | undefined

/**
 * Describes the relation of a question, such as "on days with runs" or "after your trip to Japan".
 * @param related the phrases of its related query
 * @param days which days that selects, such as "with over 10,000 steps"
 */
export function describeRelation(query: HistoryQuery, related: Phrases, days: string): string {
  const { relation = 'during', related_days: counted, related_unique: isUnique, related_start: start } = query
  const rank = RANKS.find((known) => known === related.query.operation)
  const isOpenEnded = relation !== 'during' && relation !== 'same-day' && !counted
  const anchor: AnchorPhrases = {
    topic: related.topic,
    rank,
    isSingle: !!rank || !!isUnique || !!start || isOpenEnded,
    isDay: !!days || isDaily(related.query) || related.query.by === 'day',
    details: [days, related.quantity && !days && `(${related.quantity.name})`, related.object, related.where, related.hours, related.when].filter(Boolean).join(' '),
  }
  const [first, last = first] = counted === undefined || counted === 'last' ? [] : counted.split('-').map(Number)
  const { relations } = w.answers
  if (relation === 'same-day' && counted) return first && last ? relations.daysOf(anchor, first, last) : relations.lastDayOf(anchor)
  if (relation === 'same-day' || (relation === 'during' && anchor.isDay)) return relations.sameDay(anchor)
  if (relation === 'during') return relations.during(anchor)
  return first && last && relation !== 'since' ? relations.daysFrom(anchor, relation, first, last) : relations.order(anchor, relation, first === 0)
}

const formatDays = (first: string, last: string): string => (first === last ? formatDay(first) : dayRange(dayOf(first), dayOf(last)))

/** Names the anchors of an answer, with their days. */
export function describeAnchor(related: HistoryQuery, { name = '', count, date, last_date: last }: NonNullable<Answer['anchor']>): string {
  const isDay = isDaily(related) || related.by === 'day' || !!related.without || related.bounded === 'count'
  const records = count > 1 && countNoun(count, isDay ? 'day' : chooseTopic(related))
  const named = name && nameRecord(related, name)
  return [records && named ? `${records} (${named})` : records || named, formatDays(date, last)].filter(Boolean).join(', ')
}

/** Names one of several records that could be the anchor. Its detail is the time of its start. */
export function describeAnchorChoice(related: HistoryQuery, name: string, date: string, time: string | undefined): string {
  return [name && nameRecord(related, name), formatDay(date), time && formatClock(time)].filter(Boolean).join(', ')
}
