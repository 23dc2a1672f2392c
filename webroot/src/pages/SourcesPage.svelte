<script lang="ts">
  import { onMount } from 'svelte'
  import { fetchCoverage } from '../api/coverage'
  import InputStates from '../imports/InputStates.svelte'
  import { findAxis, needsData, sortSources } from '../logic/coverage'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import Rich from '../parts/Rich.svelte'
  import SourceRow from '../sources/SourceRow.svelte'
  import YearAxis from '../sources/YearAxis.svelte'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  const s = w.coverage
  const loaded = new Loaded({ key: () => '', load: fetchCoverage })

  /** The order of the first response stays, so that a row does not jump away when it is changed. */
  let order: string[] | undefined
  const sources = $derived.by(() => {
    const sorted = sortSources(loaded.value?.sources ?? [])
    if (!sorted.length) return []
    const ids = (order = [...new Set([...(order ?? []), ...sorted.map(({ id }) => id)])])
    return sorted.toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id))
  })
  const axis = $derived(loaded.value && findAxis(sources, loaded.value.today))
  const stillNeeded = $derived(imports.list.flatMap(({ ledger }) => ledger?.inputs ?? []).filter(({ state }) => state === 'no-space'))

  onMount(() => void imports.load().catch((e: unknown) => lake.report(e)))
</script>

{#snippet needed()}
  {#if stillNeeded.length}<InputStates inputs={stillNeeded} />{/if}
{/snippet}

<div class="page" data-idle={loaded.isSettled}>
  {#if sources.length && axis}
    <h1 class="large"><Rich text={s.title(sources.filter(needsData).length, sources.length)} /></h1>
    {@render needed()}
    <div class="source-grid axis"><YearAxis {axis} /></div>
    <ul class="rows">{#each sources as source (source.id)}<SourceRow {source} {axis} />{/each}</ul>
    {#if lake.isOwner}<p class="actions"><a class="link" href="#/alerts">{s.reminders}</a></p>{/if}
  {:else}
    <h1>{w.pages.sources}</h1>
    {@render needed()}
    <LoadState of={loaded} />
    {#if loaded.value}<p class="actions">{s.empty} <a class="link" href="#/add">{w.bar.addData}</a></p>{/if}
  {/if}
</div>

<style>
  /* The axis and every row have the same columns, so that the bars lie below their years. */
  .page :global(.source-grid) {
    display: grid;
    grid-template-columns: 360px minmax(0, 1fr) 256px;
    align-items: center;
    gap: var(--s8) var(--s16);
  }

  .axis {
    margin-top: var(--s24);
  }

  .axis > :global(*) {
    grid-column: 2;
  }

  @media (max-width: 1100px) {
    .page :global(.source-grid) {
      grid-template-columns: minmax(0, 1fr) auto;
    }

    .page :global(.source-grid > [aria-hidden]) {
      grid-column: 1 / -1;
      order: 1;
    }
  }
</style>
