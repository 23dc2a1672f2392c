<script lang="ts">
  import { untrack } from 'svelte'
  import { errorText } from '../api/http'
  import { type ImmichResults, searchImmich, type SearchRequest } from '../api/search'
  import { rowOf } from '../logic/search-rows'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import PhotoResults from './PhotoResults.svelte'

  /** The photos that Immich finds for one search. Another search needs a new row. */
  let { request, isIndexing, onfound }: { request: SearchRequest; isIndexing: boolean; onfound: (hasPhotos: boolean) => void } = $props()

  const s = w.immich.results
  const FIRST = 6
  const LIMIT = 60
  /** Each query runs a model on the server, so it is sent only when the typing pauses. */
  const PAUSE_MILLIS = 400
  let found = $state.raw<ImmichResults>()
  let error = $state('')
  let retries = $state(0)
  let isExpanded = $state(false)

  const rows = $derived((found?.results ?? []).map((hit) => ({ ...rowOf(hit, undefined), key: `immich-${hit.id}`, isGuess: false })))
  const shown = $derived(isExpanded ? rows : rows.slice(0, FIRST))

  $effect(() => {
    void [lake.dataVersion, isIndexing, retries]
    const asked = untrack(() => request)
    const stop = new AbortController()
    const timer = setTimeout(() => void load(asked, stop.signal), PAUSE_MILLIS)
    error = ''
    return () => {
      clearTimeout(timer)
      stop.abort()
    }
  })

  async function load(asked: SearchRequest, signal: AbortSignal) {
    try {
      found = await searchImmich(asked, LIMIT, signal)
    } catch (e) {
      if (signal.aborted) return
      found = undefined
      error = errorText(e)
    }
    onfound(rows.length > 0)
  }
</script>

{#if !found || found.state === 'searched'}
  <div class="sections" data-testid="immich-row">
    <section>
      <h2>{s.title}</h2>
      <div>
        <p class="dim" role="status">
          {#if error}
            {s.failed} <span lang="en">{error}</span> <button class="link" onclick={() => retries++}>{w.tryAgain}</button>
          {:else if found}
            {rows.length ? s.found(found.subject) : s.none}
          {:else}
            {s.loading}
          {/if}
        </p>
        {#if rows.length}<PhotoResults rows={shown} />{/if}
        {#if rows.length > FIRST}<button class="link" aria-expanded={isExpanded} onclick={() => (isExpanded = !isExpanded)}>{isExpanded ? s.fewer : s.more}</button>{/if}
      </div>
    </section>
  </div>
{/if}

<style>
  .sections {
    margin-block: var(--s8);
    padding-bottom: var(--s8);
    border-block: 1px solid var(--line);
  }

  p {
    padding-top: var(--s12);
    overflow-wrap: anywhere;
  }
</style>
