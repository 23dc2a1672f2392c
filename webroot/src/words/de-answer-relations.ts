import { type AnchorPhrases, hasPrices } from './answer-phrases'
import { toDative, TOPICS } from './de-answer-nouns'
import type { relations as english } from './en-answer-relations'

const RECORD_RANKS = { first: 'ersten', last: 'letzten', next: 'nächsten', largest: 'längsten', smallest: 'kürzesten' }
const PRICE_RANKS = { ...RECORD_RANKS, largest: 'größten', smallest: 'kleinsten' }
const DAY_RANKS = { ...RECORD_RANKS, largest: 'stärksten', smallest: 'schwächsten' }
const ORDERS = { before: 'vor', after: 'nach', since: 'seit' }

/** Names an anchor in the dative. */
function nameAnchor({ topic, rank, isSingle, isDay, details }: AnchorPhrases): string {
  const [one, many, ending] = TOPICS[topic]
  if (isDay) {
    const records = rank === 'largest' || rank === 'smallest' ? `für ${topic === 'sleep' ? 'Schlaf' : many}` : ''
    return `${isSingle ? `deinem ${rank ? DAY_RANKS[rank] : ''} Tag` : 'Tagen'} ${records} ${details}`
  }
  if (topic === 'homes') return rank === 'first' || rank === 'last' ? `deinem ${RECORD_RANKS[rank]} Umzug ${details}` : `deinem Wohnsitz ${details}`
  return `${isSingle ? `${ending === 'e' ? 'deiner' : 'deinem'} ${rank ? (hasPrices(topic) ? PRICE_RANKS : RECORD_RANKS)[rank] : ''} ${one}` : toDative(many)} ${details}`
}

/** The feminine dative is also the genitive. The others take "von". */
const nameOwner = (anchor: AnchorPhrases): string => nameAnchor(anchor).replace(/^(?!deiner)/, 'von ')

export const relations: typeof english = {
  during: (anchor) => `${anchor.topic === 'trips' ? 'auf' : anchor.topic === 'homes' ? 'in der Zeit mit' : 'bei'} ${nameAnchor(anchor)}`,
  sameDay(anchor) {
    if (anchor.isDay) return `an ${nameAnchor(anchor)}`
    return anchor.isSingle ? `${anchor.topic === 'trips' ? 'an den Tagen' : 'am Tag'} ${nameOwner(anchor)}` : `an Tagen mit ${nameAnchor(anchor)}`
  },
  daysOf: (anchor, first, last) => `${first < last ? `an den Tagen ${first} bis ${last}` : first === 1 ? 'am ersten Tag' : `an Tag ${first}`} ${nameOwner(anchor)}`,
  lastDayOf: (anchor) => `am letzten Tag ${nameOwner(anchor)}`,
  order: (anchor, order, isOwnDay) => `${ORDERS[order]} ${nameAnchor(anchor)} ${isOwnDay ? '(am selben Tag)' : ''}`,
  daysFrom(anchor, order, first, last) {
    const days = last === 1 ? 'am Tag' : first === last ? `${first} Tage` : first === 1 ? `in den ${last} Tagen` : `${first} bis ${last} Tage`
    return `${days} ${ORDERS[order]} ${nameAnchor(anchor)}`
  },
}
