import type { Schemas } from '../schema'

type Query = Schemas['HistoryQuery']
export type ValueOf<Field extends keyof Query> = NonNullable<Query[Field]>

/** The kind of record that a sentence is about: a subject, or its mode, sport, channel or kind. */
export type Topic = Exclude<Query['subject'], 'days' | 'countries'> | ValueOf<'mode' | 'sport' | 'channel'> | 'film' | 'episode' | 'floors' | PurchaseTopic

/** A kind of purchase. Its prefix keeps a booked train apart from a journey by train. */
export type PurchaseTopic = `purchase_${'hotel' | 'flight' | 'train' | 'bus' | 'car' | 'event' | 'restaurant' | 'order' | 'booking'}`

/** Whether the records of a topic have prices, so that the largest is not the longest. */
export const hasPrices = (topic: Topic): boolean => topic === 'spending' || topic.startsWith('purchase')

/** What is counted, other than records. */
export type Group = ValueOf<'by'> | 'night' | 'series' | 'website' | 'term' | 'payee'

export type PlaceKind = 'abroad' | 'area' | 'venue'
export type PeriodKind = 'day' | 'month' | 'year' | 'range' | 'since' | 'until'
export type DayPart = 'morning' | 'afternoon' | 'evening' | 'night'
export type Bound = 'over' | 'atLeast' | 'under' | 'atMost'

/** A health series or a measure of workouts, such as weight or ascent. Sentences are about it instead of the records. */
export interface Quantity {
  code: string
  name: string
}

/** A question in the page's language. Each phrase has its preposition, and is empty if there is no such condition. */
export interface Phrases {
  query: Query
  topic: Topic
  quantity?: Quantity | undefined
  /** The title, artist, track, person and service, and the limits of a single record. */
  object: string
  /** The kind of place and the place. */
  where: string
  hours: string
  when: string
}

export type Order = 'before' | 'after'

/** What a related query finds. */
export interface AnchorPhrases {
  topic: Topic
  rank: 'first' | 'last' | 'next' | 'largest' | 'smallest' | undefined
  isSingle: boolean
  /** Whether it finds days rather than records. */
  isDay: boolean
  /** Its conditions, which follow the noun. */
  details: string
}

/** One side of a comparison. */
export interface SidePhrases {
  /** What sets it apart, with a preposition. */
  name: string
  amount: string
}

/** Surrounds the bold part of a sentence. Unlike a star, it cannot occur in a name. */
export const BOLD_MARK = '\0'
export const embolden = (text: string): string => BOLD_MARK + text + BOLD_MARK
