<script lang="ts" module>
  import type { Quote } from '../api/quotes'

  /** On the way back from a record, the passages are there at once, so that the page does not jump. */
  let latest: { key: string; question: string; quotes: Quote[]; error?: string } | undefined
</script>

<script lang="ts">
  import { untrack } from 'svelte'
  import { errorText } from '../api/http'
  import { findQuotes } from '../api/quotes'
  import type { SearchRequest, SearchResponse } from '../api/search'
  import { messageRoute } from '../logic/chats'
  import { nameOf } from '../logic/entries'
  import { withOptions } from '../logic/search-route'
  import { kindLabel } from '../logic/search-rows'
  import { formatRoute, type Route } from '../logic/url'
  import Highlight from '../search/Highlight.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { dayOf, longDay } from '../words/format'

  interface Props {
    request: SearchRequest | undefined
    /** The results of the request, once they are there. */
    response: SearchResponse | undefined
    isLoading: boolean
    hasQuotes: boolean
  }
  /** The passages for a search that has no answer. They are requested after its results, which they never delay. */
  let { request, response, isLoading = $bindable(), hasQuotes = $bindable() }: Props = $props()

  const titleId = $props.id()
  const isOpen = $derived(!!response && !response.answer && !['ambiguous', 'indexing', 'late'].includes(response.unanswered?.reason ?? '') && response.answer_problem?.code !== 'late')
  const isWanted = $derived(isOpen && !!request?.parse && /\S\s+\S|\?/.test(request.q))
  let retries = $state(0)
  const key = $derived(isWanted ? JSON.stringify([request, lake.dataVersion, response?.indexing, retries]) : '')
  let found = $state.raw(untrack(() => (latest?.key === key ? latest : undefined)))
  /** While the data changes, the passages stay until the new ones arrive. */
  const quotes = $derived(isWanted && found?.question === request?.q ? (found?.quotes ?? []) : [])

  $effect(() => {
    const [asked, question] = [key, untrack(() => request)]
    if (!asked || !question || untrack(() => found?.key) === asked) return
    const stop = new AbortController()
    findQuotes(question, stop.signal).then(
      (passages) => (found = latest = { key: asked, question: question.q, quotes: passages }),
      (e: unknown) => stop.signal.aborted || (found = { key: asked, question: question.q, quotes: [], error: errorText(e) }),
    )
    return () => stop.abort()
  })

  $effect.pre(() => {
    isLoading = !!key && found?.key !== key
    hasQuotes = quotes.length > 0
  })

  function findRoute({ id, kind, source, document }: Quote): Route {
    if (document ?? kind === 'document') return { ...router.route, document: document ?? { id } }
    if (kind === 'message' && source === 'mail') return { page: 'mail', id }
    return kind === 'chat' ? messageRoute(id) : withOptions(router.route, { record: id })
  }

  function describe({ kind, title, person, document, date }: Quote): string {
    const parts = [kindLabel(kind), person && nameOf(person), title, document?.name, document?.page && w.documents.page(document.page), date && longDay(dayOf(date))]
    return [...new Set(parts.filter(Boolean))].join(' · ')
  }
</script>

<div aria-live="polite">
  {#if quotes.length}
    <section aria-labelledby={titleId} data-testid="quotes">
      <h2 id={titleId}>{w.quotes.title}</h2>
      <p class="dim small">{w.quotes.hint}</p>
      {#each quotes as quote, i (i)}
        <figure data-testid="quote">
          <blockquote dir="auto"><Highlight value={{ text: quote.text, spans: quote.highlights }} /></blockquote>
          <figcaption class="small"><a class="link" href={formatRoute({ ...findRoute(quote), quote: quote.text })}><bdi>{describe(quote)}</bdi></a></figcaption>
        </figure>
      {/each}
    </section>
  {:else if found?.error && found.key === key}
    <p class="failure dim" data-testid="quotes-problem">{w.quotes.failed} <span lang="en">{found.error}</span> <button class="link" onclick={() => retries++}>{w.tryAgain}</button></p>
  {/if}
</div>

<style>
  section,
  .failure {
    max-width: 760px;
    margin-bottom: var(--s24);
    overflow-wrap: anywhere;
  }

  figure {
    margin: var(--s12) 0 0;
    padding-inline-start: var(--s12);
    border-inline-start: 3px solid var(--line);
  }

  blockquote {
    margin: 0;
  }

  a {
    display: inline-block;
    padding-block: var(--s4);
  }
</style>
