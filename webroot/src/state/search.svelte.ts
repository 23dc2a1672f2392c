import { ApiError, errorText } from '../api/http'
import { type ListedPerson, people as listPeople } from '../api/people'
import { type Hit, search, type SearchRequest, type SearchResponse } from '../api/search'
import { mayBeName } from '../logic/search-people'
import { lake } from './lake.svelte'

const DEBOUNCE = 150
/** How often results are reloaded while the index is behind or the answer is late. */
const INDEXING_INTERVAL = 2000
const PAGE_SIZE = 50
const MAX_FOLLOW_UPS = 2
const MAX_LIMIT = 1000

/** A finished search. Without a response, the server was not asked or it failed. */
export interface Outcome {
  /** Identifies the request. */
  key: string
  text: string
  response?: SearchResponse
  /** The best results of the kinds that have none on the first page. */
  others?: Hit[]
  /** The people whose name or card has the text. Undefined while they are loading. */
  people?: ListedPerson[] | undefined
  /** Why the people could not be listed. */
  peopleError?: string | undefined
  /** Whether the answer was late, and is being requested again. */
  isAnswerComing?: boolean
  /** The days and years with results, regardless of the selected period. */
  when?: SearchResponse['counts']
  error?: string
  /** Whether the request caused the error, so that repeating it cannot help. */
  invalid?: boolean
}

/** Loads results for the kinds that a frequent kind has pushed off the first page. */
async function otherKinds(request: SearchRequest, { counts, results }: SearchResponse, signal: AbortSignal): Promise<Hit[]> {
  const found: Hit[] = []
  for (let round = 0; round < MAX_FOLLOW_UPS; round++) {
    const missing = Object.keys(counts.kinds).filter((kind) => ![...results, ...found].some((hit) => hit.kind === kind))
    if (!missing.length) break
    const page = await search({ ...request, kind: missing.join(), limit: PAGE_SIZE, answer: false }, signal)
    // A search by meaning finds more of a kind when it is limited to that kind.
    found.push(...missing.flatMap((kind) => page.results.filter((hit) => hit.kind === kind).slice(0, counts.kinds[kind])))
  }
  return found
}

/** The results are shown even if this fails. */
async function findPeople(request: SearchRequest, signal: AbortSignal): Promise<Pick<Outcome, 'people' | 'peopleError'>> {
  try {
    return { people: mayBeName(request) ? (await listPeople(request.q.trim(), 'frequent', PAGE_SIZE, 0, signal)).people : [] }
  } catch (e) {
    return { people: [], peopleError: errorText(e) }
  }
}

const isUnfinished = (response: SearchResponse | undefined): boolean =>
  !!response?.indexing || response?.unanswered?.reason === 'indexing' || ['indexing', 'late'].includes(response?.answer_problem?.code ?? '')

/** The server's results for the search page. They stay until the next ones arrive, and while the user looks at one of them. */
class Search {
  outcome = $state.raw<Outcome | undefined>()
  loadingMore = $state(false)
  /** The selected row and the scroll position, for the way back from a result. */
  selected = $state<string | undefined>()
  scrollTop = 0
  /** Whether the user has opened the results below the answer to this text. */
  isUnfolded = $state(false)
  #key = ''
  #request: SearchRequest | undefined
  #stop = new AbortController()
  #timer: ReturnType<typeof setTimeout> | undefined
  #dataVersion = -1

  /** Discards the results of an earlier visit, unless they are for the same request and the same data. */
  resume(key: string): void {
    if (this.outcome?.key !== key || this.#dataVersion !== lake.dataVersion) this.outcome = undefined
  }

  /** Runs a search after a short pause, and returns a function that cancels it. @param byKind whether every kind needs some results */
  run(key: string, request: SearchRequest | undefined, byKind: boolean): () => void {
    const isTyping = request?.q !== this.#request?.q
    if (isTyping) this.isUnfolded = false
    if (key !== this.#key) this.selected = undefined
    this.#key = key
    this.#request = request
    this.#dataVersion = lake.dataVersion
    this.#stop = new AbortController()
    const { signal } = this.#stop
    const load = async (asked: SearchRequest) => {
      const named = findPeople(asked, signal)
      // Once there are results to look at, the search can wait for its answer.
      const wait = (this.outcome?.key === key && !!this.outcome.response) || undefined
      const outcome = await this.#load(key, { ...asked, wait }, byKind, signal)
      if (signal.aborted) return
      const isAnswerComing = !wait && outcome.response?.answer_problem?.code === 'late'
      this.#show({ ...outcome, isAnswerComing, people: this.outcome?.key === key ? this.outcome.people : undefined })
      if (isAnswerComing) void load(asked)
      // Counting the records of everybody can take longer than the search, which does not wait for it.
      const people = await named
      if (signal.aborted) return
      this.outcome &&= { ...this.outcome, ...people }
      if (!isAnswerComing && isUnfinished(outcome.response)) this.#timer = setTimeout(load, INDEXING_INTERVAL, asked)
    }
    if (request) this.#timer = setTimeout(load, isTyping ? DEBOUNCE : 0, request)
    else this.#show({ key, text: '', people: [] })
    return () => {
      clearTimeout(this.#timer)
      this.#stop.abort()
    }
  }

  /** Appends the next page. */
  async more(): Promise<void> {
    const [before, { signal }] = [this.outcome, this.#stop]
    if (!before?.response?.next || !this.#request || this.loadingMore) return
    this.loadingMore = true
    try {
      const { results, next } = await search({ ...this.#request, limit: PAGE_SIZE, after: before.response.next, answer: false }, signal)
      if (!signal.aborted) this.outcome = { ...before, ...this.outcome, response: { ...before.response, ...this.outcome?.response, results: [...before.response.results, ...results], next } }
    } catch (e) {
      lake.report(e)
    }
    this.loadingMore = false
  }

  #show(outcome: Outcome): void {
    if (outcome.key !== this.outcome?.key) this.scrollTop = 0
    this.outcome = outcome
  }

  async #load(key: string, request: SearchRequest, byKind: boolean, signal: AbortSignal): Promise<Outcome> {
    const loaded = (this.outcome?.key === key && this.outcome.response?.results.length) || 0
    const allTime = { ...request, from: undefined, to: undefined }
    const needsAllTime = (request.from ?? request.to) && [request.q, request.kind, request.person, request.place, request.like].some(Boolean)
    try {
      const [response, when] = await Promise.all([
        search({ ...request, limit: Math.min(MAX_LIMIT, Math.max(PAGE_SIZE, loaded)), days: true }, signal),
        needsAllTime ? search({ ...allTime, limit: 1, days: true, answer: false }, signal) : undefined,
      ])
      return { key, text: request.q, response, others: byKind ? await otherKinds(request, response, signal) : [], when: (when ?? response).counts }
    } catch (e) {
      if (e instanceof ApiError && [0, 401].includes(e.status)) lake.report(e)
      return { key, text: request.q, error: errorText(e), invalid: e instanceof ApiError && [400, 404].includes(e.status) }
    }
  }
}

export const serverSearch = new Search()
