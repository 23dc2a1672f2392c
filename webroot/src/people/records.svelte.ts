import { viewerZone } from '../api/photos'
import { search, type SearchResponse } from '../api/search'
import { PERSON_KINDS } from '../logic/people'
import { Loaded, refill } from '../mail/loaded.svelte'
import { router } from '../state/router.svelte'

/** An empty value means all. */
interface RecordFilter {
  kind: string
  year: string
}

/** The element that has the list of records. */
export const RECORDS_ID = 'person-records'

/** How many rows the list shows at first, and adds at a time. */
export const ROWS = 40

/** A row can stand for many messages, so a page needs far more records than it has rows. */
const FOLDED_PAGE_SIZE = 400

/** The first page is small, so that it appears quickly. */
const FIRST_PAGE_SIZE = 100

export const isFolded = (kind: string): boolean => !kind || kind === 'chat'

/** The filter in the URL. */
export function recordFilter(): RecordFilter {
  const { kind = '', year = '' } = router.route.options ?? {}
  return { kind: PERSON_KINDS.includes(kind) ? kind : '', year: /^\d{4}$/.test(year) ? year : '' }
}

/** @param reveal whether to move to the list, because the control is elsewhere on the page */
export function filterRecords(changed: Partial<RecordFilter>, reveal = false): void {
  router.update({ options: { ...router.route.options, ...changed } })
  const list = reveal ? document.getElementById(RECORDS_ID) : null
  list?.focus({ preventScroll: true })
  list?.scrollIntoView()
}

/** A person's records, newest first and page by page. It waits while the person is empty. Create it while a component initialises. */
export class RecordPages extends Loaded<SearchResponse> {
  more: () => void

  constructor(filter: () => RecordFilter & { person: string; limit: number }) {
    async function next(shown: SearchResponse | undefined, signal: AbortSignal): Promise<SearchResponse> {
      const { person, kind, year, limit } = filter()
      if (!person) return new Promise(() => {})
      const period = year ? { from: `${year}-01-01`, to: `${Number(year) + 1}-01-01` } : {}
      const page = await search({ q: '', parse: false, zone: viewerZone(), sort: 'newest', person, kind: kind || PERSON_KINDS.join(), limit: shown ? limit : Math.min(limit, FIRST_PAGE_SIZE), after: shown?.next ?? '', ...period }, signal)
      return { ...page, results: [...(shown?.results ?? []), ...page.results] }
    }
    super({
      key: () => JSON.stringify(filter()),
      load: async (signal, shown) => refill(await next(undefined, signal), (list) => !!list.next && list.results.length < (shown?.results.length ?? 0), (list) => next(list, signal)),
      isPending: (page) => page.indexing,
    })
    this.more = () => void this.extend(next)
  }
}

/** The records that match the filter in the URL. */
export const loadRecordList = (person: () => string): RecordPages =>
  new RecordPages(() => ({ person: person(), ...recordFilter(), limit: isFolded(recordFilter().kind) ? FOLDED_PAGE_SIZE : ROWS }))
