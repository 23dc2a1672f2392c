<script lang="ts">
  import HardDrive from '@lucide/svelte/icons/hard-drive'
  import { onMount } from 'svelte'
  import { mediaStatus, retryCopy } from '../api/photos'
  import { bytes } from '../words/format'
  import { lake } from '../state/lake.svelte'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'

  const status = new Polled(mediaStatus, 3000)
  onMount(() => status.poll())

  const copy = $derived(status.latest?.copy)
  const progress = $derived.by(() => {
    if (copy?.state === 'running') return w.photos.copying(copy.files, bytes(copy.bytes))
    if (status.latest?.locating) return w.photos.locating
    return status.latest?.thumbnailsPending ? w.photos.preparing(status.latest.thumbnailsPending) : ''
  })
  const retry = () => retryCopy().then(() => status.load(), (e: unknown) => lake.report(e))
</script>

{#if copy?.state === 'no-space'}
  <div class="card note" data-testid="copy-notice">
    <HardDrive size={20} strokeWidth={1.75} aria-hidden="true" />
    <p role="status">{w.photos.noSpace(copy.files, bytes(copy.bytes), bytes(copy.freeBytes))}</p>
    <button class="button primary" onclick={retry}>{w.tryAgain}</button>
  </div>
{/if}
{#if progress}<p class="dim small num" data-testid="media-progress">{progress}</p>{/if}

<style>
  .card {
    flex-wrap: wrap;
    align-items: center;
    margin: var(--s12) 0 var(--s8);
    padding: var(--s12) var(--s16);
  }

  .card p {
    flex: 1 1 240px;
  }
</style>
