<script lang="ts">
  import { setMeaning } from '../api/search'
  import { EmbeddingRate } from '../logic/search-models'
  import Switch from '../parts/Switch.svelte'
  import { lake } from '../state/lake.svelte'
  import { searchModels } from '../state/search-models.svelte'
  import { IndexStatus } from '../state/search-status.svelte'
  import { w } from '../words'
  import ModelLanguages from './ModelLanguages.svelte'
  import PhotoSearch from './PhotoSearch.svelte'
  import SearchModels from './SearchModels.svelte'
  import Section from './Section.svelte'

  /** The progress of indexing, and the switch and models for search by meaning and for photos. It scrolls into view when it becomes the target of a link. */
  let { isTarget }: { isTarget: boolean } = $props()

  const s = w.search.settings
  const id = $props.id()
  const status = new IndexStatus()
  const rate = new EmbeddingRate()
  const secondsLeft = $derived(status.latest && rate.estimateSecondsLeft(status.latest.meaning, performance.now()))
  const hasModels = $derived(!!searchModels.latest)
  let line = $state<HTMLElement>()

  $effect(() => {
    void hasModels
    if (isTarget) line?.parentElement?.scrollIntoView({ block: 'center' })
  })

  const turn = (on: boolean) => setMeaning(on).then((changed) => status.set(changed), (e: unknown) => lake.report(e))
</script>

<Section title={w.pages.search}>
  {#if status.latest}
    {const { words, meaning } = $derived(status.latest)}
    {const total = $derived(meaning.embedded + meaning.pending)}
    <div class="line" data-testid="search-index">
      <div>
        <p>{s.index} <span class="dim">{words.pending ? s.indexing(words.indexed, words.pending) : s.indexed(words.indexed)}</span></p>
        {#if words.problem}<p class="wrong">{w.search.indexProblem} <span lang="en">{words.problem}</span></p>{/if}
      </div>
    </div>
    <div class="line" bind:this={line} data-testid="search-meaning">
      <div>
        <p>{s.meaning} <span class="dim" {id}>{s.meaningText}</span></p>
        {#if meaning.state === 'on'}
          <p class="small dim">{meaning.pending ? s.embedding(meaning.embedded, total) : s.embedded(total)} {secondsLeft === undefined ? '' : w.add.left(secondsLeft)} {s.model(meaning.model)} · <ModelLanguages codes={meaning.languages} /></p>
          {#if meaning.reason}<p class="small" lang="en">{meaning.reason}</p>{/if}
          {#if meaning.pending}
            <div class="progress" role="progressbar" aria-label={s.meaning} aria-valuemin={0} aria-valuemax={total} aria-valuenow={meaning.embedded}><i style:width="{(100 * meaning.embedded) / total}%"></i></div>
          {/if}
        {:else if meaning.state !== 'off'}
          <p class={['small', { wrong: meaning.state === 'unavailable' }]}>{w.search.meaningStates[meaning.state]} {#if meaning.state === 'unavailable' && meaning.reason !== searchModels.latest?.problem}<span lang="en">{meaning.reason}</span>{/if}</p>
        {/if}
      </div>
      {#if meaning.state !== 'disabled'}<Switch name={s.meaning} hideName on={meaning.state !== 'off'} onswitch={turn} describedby={id} />{/if}
    </div>
  {:else}
    <p class={['line', { wrong: !!status.error }]}>{status.error}</p>
  {/if}
  {#if lake.isOwner}<SearchModels onchange={() => status.reload()} />{/if}
  {#if status.latest}<PhotoSearch status={status.latest.photos} />{/if}
</Section>

<style>
  .line > div {
    flex: 1;
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  .progress {
    margin-top: var(--s4);
  }
</style>
