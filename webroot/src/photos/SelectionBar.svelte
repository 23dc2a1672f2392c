<script lang="ts">
  import Download from '@lucide/svelte/icons/download'
  import X from '@lucide/svelte/icons/x'
  import { MediaQuery } from 'svelte/reactivity'
  import ItemActions from '../parts/ItemActions.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { downloadArchive, downloadFile } from './download'
  import type { PhotoSelection } from './selection.svelte'

  /** The number of selected photos, and what can be done with them. */
  let { selection }: { selection: PhotoSelection } = $props()

  const isPhone = new MediaQuery('max-width: 700px')
  const photos = $derived(selection.photos)
  let progress = $state('')
  /** Ending the selection cancels its download. */
  const stop = new AbortController()
  $effect(() => () => stop.abort())

  async function download() {
    const all = photos
    try {
      if (all.length === 1 && all[0]?.file) await downloadFile(all[0].file.id)
      else await downloadArchive(all, (n) => (progress = w.photos.downloading(n, all.length)), stop.signal)
    } catch (e) {
      if (!stop.signal.aborted) lake.report(e)
    }
    progress = ''
  }
</script>

<svelte:window onkeydown={(e) => e.key === 'Escape' && selection.clear()} />

<div data-testid="selection">
  <button class="button plain icon tool" aria-label={w.photos.endSelection} title={w.photos.endSelection} onclick={() => selection.clear()}><X size={20} strokeWidth={1.75} /></button>
  <p class="num" role="status">{progress || w.photos.selected(photos.length)}</p>
  {#if photos.length}
    <button class="button plain" class:icon={isPhone.current} class:tool={isPhone.current} disabled={!!progress} aria-label={w.photos.downloadSelected} onclick={download} data-testid="download-selection">
      <Download size={isPhone.current ? 20 : 18} strokeWidth={1.75} aria-hidden="true" />{#if !isPhone.current}{w.photos.downloadSelected}{/if}
    </button>
    <ItemActions ids={photos.map(({ id }) => id)} title={photos[0]?.title ?? ''} isSelection iconsOnly={isPhone.current} ondone={() => selection.clear()} />
  {/if}
</div>

<style>
  div {
    display: flex;
    flex: 1;
    align-items: center;
    gap: var(--s8);
  }

  p {
    margin-inline-end: auto;
    font-weight: 620;
  }
</style>
