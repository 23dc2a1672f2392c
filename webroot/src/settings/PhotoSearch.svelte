<script lang="ts">
  import { untrack } from 'svelte'
  import type { SearchStatus } from '../api/search'
  import { EmbeddingRate } from '../logic/search-models'
  import { lake } from '../state/lake.svelte'
  import { searchModels } from '../state/search-models.svelte'
  import { w } from '../words'
  import PhotoModelRow from './PhotoModelRow.svelte'

  /** The progress of search by what photos show and, for the administrator, its model. */
  let { status }: { status: SearchStatus['photos'] } = $props()

  const s = w.photoSettings
  const rate = new EmbeddingRate()
  const secondsLeft = $derived(rate.estimateSecondsLeft(status, performance.now()))
  const total = $derived(status.embedded + status.pending)
  const all = $derived(lake.isOwner ? searchModels.latest : undefined)
  const isUnavailable = $derived(status.state === 'unavailable')

  // The server finds damaged files in the background, so the list of models may not know of it yet.
  $effect(() => {
    if (isUnavailable && lake.isOwner) void untrack(() => searchModels.load())
  })
</script>

<div class="line" data-testid="search-photos">
  <div>
    <p>{s.title} <span class="dim">{s.text}</span></p>
    {#if status.state === 'on'}
      <p class="small dim">{status.pending ? s.embedding(status.embedded, total) : s.embedded(total)} {secondsLeft === undefined ? '' : w.add.left(secondsLeft)}</p>
      {#if status.pending}
        <div class="progress" role="progressbar" aria-label={s.title} aria-valuemin={0} aria-valuemax={total} aria-valuenow={status.embedded}><i style:width="{(100 * status.embedded) / total}%"></i></div>
      {/if}
    {:else if status.state === 'off'}
      <p class="small">{status.model ? s.needsMeaning : lake.isOwner ? s.needsModel : s.needsAdministrator}</p>
    {:else}
      <p class={['small', { wrong: isUnavailable }]}>{isUnavailable ? s.unavailable : s.disabled}</p>
    {/if}
  </div>
</div>
{#if all?.photos}<PhotoModelRow model={all.photos} isEnabled={all.enabled} />{/if}

<style>
  .line > div {
    flex: 1;
    padding: var(--s8) 0;
  }

  .progress {
    margin-top: var(--s4);
  }
</style>
