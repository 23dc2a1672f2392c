<script lang="ts">
  import type { CoveredSource } from '../api/coverage'
  import { nameSource } from '../logic/coverage'
  import SourceStatus from '../sources/SourceStatus.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  /** The sources that need new data. Devices and connections come first, and then the exports with the most days. */
  let { sources }: { sources: CoveredSource[] } = $props()

  const FEW = 4
  const shown = $derived(sources.toSorted((a, b) => Number(a.supply === 'import') - Number(b.supply === 'import') || b.coverage.days - a.coverage.days).slice(0, FEW))
</script>

<ul class="rows">
  {#each shown as source (source.id)}
    <li><a class="row" href={href('sources', source.id)}><b><bdi>{nameSource(source.id, source.name)}</bdi></b> <SourceStatus {source} /></a></li>
  {/each}
  {#if sources.length > FEW}<li><a class="row dim" href="#/sources">{w.daily.moreSources(sources.length - FEW)}</a></li>{/if}
</ul>

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 var(--s8);
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  .row:hover {
    background: var(--press);
  }
</style>
