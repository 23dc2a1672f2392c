import type { ListedPerson } from '../api/people'
import type { SearchRequest } from '../api/search'
import { w } from '../words'
import { longDay, today } from '../words/format'
import { unmarked } from './highlight'
import { highlight, wordsOf } from './search'
import type { Row } from './search-rows'

const MAX_NAME_WORDS = 4
const MAX_PEOPLE = 4

/** Whether a request could be a name and nothing else. */
export function mayBeName({ q, kind, from, to, person, place, like, sort }: SearchRequest): boolean {
  const { length } = wordsOf(q)
  return length > 0 && length <= MAX_NAME_WORDS && !/(^|\s)-|:/.test(q) && (kind ?? 'contact') === 'contact' && ![from, to, person, place, like, sort].some(Boolean)
}

/** The people whose name has every word of a text. Only whole words count, so that "car" does not put Carla first. */
export function buildPersonRows(people: ListedPerson[], text: string): Row[] {
  const named = people.filter(({ name }) => wordsOf(text).every((word) => wordsOf(name).includes(word)))
  return named.slice(0, MAX_PEOPLE).map(({ id, name, records, last }) => ({
    key: `id:${id}`, kind: 'contact', title: highlight(name, text), detail: w.people.records(records), to: { page: 'people', id },
    reason: unmarked(last ? w.search.lastContact(longDay(today(Date.parse(last)))) : w.search.nameMatches),
  }))
}
