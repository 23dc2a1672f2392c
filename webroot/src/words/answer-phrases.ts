import type { Schemas } from '../schema'

type Query = Schemas['HistoryQuery']
export type ValueOf<Field extends keyof Query> = NonNullable<Query[Field]>

/** The kind of record that a sentence is about: a subject, or its mode, sport or channel. */
export type Topic = Exclude<Query['subject'], 'days' | 'countries'> | ValueOf<'mode' | 'sport' | 'channel'>

export type PlaceKind = 'abroad' | 'area' | 'venue'
export type PeriodKind = 'day' | 'month' | 'year' | 'range' | 'since' | 'until'

/** A question in the page's language. The phrases are empty where it has no such condition. */
export interface Phrases {
  query: Query
  topic: Topic
  /** The person, service, artist or track, with its preposition. */
  object: string
  where: string
  when: string
}

/** Surrounds the bold part of a sentence. Unlike a star, it cannot occur in a name. */
export const BOLD_MARK = '\0'
export const embolden = (text: string): string => BOLD_MARK + text + BOLD_MARK
