import { type AnchorPhrases, hasPrices, type Order } from './answer-phrases'
import { TOPICS } from './en-answer-nouns'

const RECORD_RANKS = { first: 'first', last: 'last', next: 'next', largest: 'longest', smallest: 'shortest' }
const PRICE_RANKS = { ...RECORD_RANKS, largest: 'largest', smallest: 'smallest' }
const DAY_RANKS = { ...RECORD_RANKS, largest: 'top', smallest: 'lowest' }

function nameAnchor({ topic, rank, isSingle, isDay, details }: AnchorPhrases): string {
  const [one, many] = TOPICS[topic]
  if (isDay) {
    const records = rank === 'largest' || rank === 'smallest' ? `for ${topic === 'sleep' ? topic : many}` : ''
    return `${isSingle ? `your ${rank ? DAY_RANKS[rank] : ''} day` : 'days'} ${records} ${details}`
  }
  if (topic === 'homes') return rank === 'first' || rank === 'last' ? `your ${rank} move ${details}` : `your time living ${details}`
  return `${isSingle ? `your ${rank ? (hasPrices(topic) ? PRICE_RANKS : RECORD_RANKS)[rank] : ''} ${one}` : many} ${details}`
}

/** How the records of a question lie relative to its anchors. */
export const relations = {
  during: (anchor: AnchorPhrases) => `during ${nameAnchor(anchor)}`,
  sameDay(anchor: AnchorPhrases): string {
    if (anchor.isDay) return `on ${nameAnchor(anchor)}`
    return `on ${anchor.isSingle ? `the ${anchor.topic === 'trips' ? 'days' : 'day'} of` : 'days with'} ${nameAnchor(anchor)}`
  },
  daysOf: (anchor: AnchorPhrases, first: number, last: number) =>
    `on ${first < last ? `days ${first} to ${last}` : first === 1 ? 'the first day' : `day ${first}`} of ${nameAnchor(anchor)}`,
  lastDayOf: (anchor: AnchorPhrases) => `on the last day of ${nameAnchor(anchor)}`,
  order: (anchor: AnchorPhrases, order: Order | 'since', isOwnDay: boolean) => `${order} ${nameAnchor(anchor)} ${isOwnDay ? '(on the same day)' : ''}`,
  daysFrom(anchor: AnchorPhrases, order: Order, first: number, last: number): string {
    const days = last === 1 ? 'on the day' : first === last ? `${first} days` : first === 1 ? `in the ${last} days` : `${first} to ${last} days`
    return `${days} ${order} ${nameAnchor(anchor)}`
  },
}
