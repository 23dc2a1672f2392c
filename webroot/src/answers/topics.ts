import type { HistoryQuery } from '../api/answers'
import { kindName } from '../vitals/units'
import { w } from '../words'
import type { Group, PurchaseTopic, Quantity, Topic, ValueOf } from '../words/answer-phrases'

const KINDS_WITH_NOUN: Topic[] = ['film', 'episode', 'steps', 'floors', 'sleep']
const PURCHASES: PurchaseTopic[] = [
  'purchase_hotel', 'purchase_flight', 'purchase_train', 'purchase_bus', 'purchase_car', 'purchase_event', 'purchase_restaurant', 'purchase_order', 'purchase_booking',
]
const SLEEP_PHASES: Record<string, string> = { deep: 'deep_sleep', rem: 'rem_sleep', light: 'light_sleep' }
const WORKOUT_MEASURES: ValueOf<'measure'>[] = ['heart_rate', 'energy', 'elevation']

/** Looks up a code that comes from a question, and so may be any word. */
export const lookUp = (names: Record<string, string>, code: string): string | undefined => (Object.hasOwn(names, code) ? names[code] : undefined)

export const isAboutStays = ({ subject }: HistoryQuery): boolean => subject === 'visits' || subject === 'days' || subject === 'countries'

/** Whether each day is one record, whose amount is the day's total or mean. */
export const isDaily = ({ subject }: HistoryQuery): boolean => subject === 'steps' || subject === 'sleep' || subject === 'health'

export function chooseTopic(query: HistoryQuery): Topic {
  const { subject, mode, sport, channel, measure, kind } = query
  if (subject === 'days' || subject === 'countries' || subject === 'visits') return 'visits'
  if (subject === 'contact' && measure === 'duration') return 'call'
  if (subject === 'purchases') return PURCHASES.find((topic) => topic === `purchase_${kind}`) ?? subject
  return mode ?? sport ?? channel ?? KINDS_WITH_NOUN.find((topic) => topic === kind) ?? subject
}

/** Returns the health series of a question, or the given measure if only workouts have it. */
export function findQuantity(query: HistoryQuery, measure: HistoryQuery['measure']): Quantity | undefined {
  const { kind = '' } = query
  const isSeries = isDaily(query) && kind && chooseTopic(query) !== kind
  const code = isSeries ? (lookUp(SLEEP_PHASES, kind) ?? kind) : WORKOUT_MEASURES.find((known) => known === measure)
  return code ? { code, name: lookUp(w.answers.quantities, code) ?? kindName(code) } : undefined
}

/** Returns the noun of a grouping. What a title is depends on the subject. */
export function chooseGroupNoun({ subject, kind }: HistoryQuery, by: ValueOf<'by'>): Group | Topic {
  if (by !== 'title') return by
  if (subject === 'spending') return 'payee'
  if (subject === 'watches' && kind) return kind === 'film' ? 'film' : 'series'
  return subject === 'pages' ? 'website' : subject === 'searches' ? 'term' : by
}
