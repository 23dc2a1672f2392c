<script lang="ts">
  import Download from '@lucide/svelte/icons/download'
  import FolderPlus from '@lucide/svelte/icons/folder-plus'
  import X from '@lucide/svelte/icons/x'
  import { MediaQuery } from 'svelte/reactivity'
  import { isTyping } from '../logic/keys'
  import ItemActions from '../parts/ItemActions.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import AlbumDialog from './AlbumDialog.svelte'
  import { downloadArchive, downloadFile } from './download'
  import FavouriteButton from './FavouriteButton.svelte'
  import { areFavourites, isFavouriteKey, toggleFavourites } from './filing'
  import type { PhotoSelection } from './selection.svelte'

  /** The number of selected photos, and what can be done with them. */
  let { selection }: { selection: PhotoSelection } = $props()

  const isPhone = new MediaQuery('max-width: 700px')
  const photos = $derived(selection.photos)
  let progress = $state('')
  let isFiling = $state(false)
  /** Ending the selection cancels its download. */
  const stop = new AbortController()
  $effect(() => () => stop.abort())

  async function toggle() {
    if (await toggleFavourites(photos)) selection.clear()
  }

  function onkeydown(e: KeyboardEvent) {
    if (e.key === 'Escape') selection.clear()
    if (isFavouriteKey(e) && photos.length && !isTyping(e.target)) void toggle()
  }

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

<svelte:window {onkeydown} />

<div data-testid="selection">
  <button class="button plain icon tool" aria-label={w.photos.endSelection} title={w.photos.endSelection} onclick={() => selection.clear()}><X size={20} strokeWidth={1.75} /></button>
  <p class="num" role="status">{progress || w.photos.selected(photos.length)}</p>
  {#if photos.length}
    <FavouriteButton isMarked={areFavourites(photos)} onclick={toggle} />
    <button class="button plain icon tool" aria-label={w.photos.addToAlbum} title={w.photos.addToAlbum} onclick={() => (isFiling = true)}><FolderPlus size={20} strokeWidth={1.75} /></button>
    <button class={['button plain', { icon: isPhone.current, tool: isPhone.current }]} disabled={!!progress} aria-label={w.photos.downloadSelected} onclick={download} data-testid="download-selection">
      <Download size={isPhone.current ? 20 : 18} strokeWidth={1.75} aria-hidden="true" />{#if !isPhone.current}{w.photos.downloadSelected}{/if}
    </button>
    <ItemActions ids={photos.map(({ id }) => id)} title={photos[0]?.title ?? ''} isSelection iconsOnly={isPhone.current} ondone={() => selection.clear()} />
  {/if}
</div>
{#if isFiling}<AlbumDialog {photos} onclose={() => (isFiling = false)} />{/if}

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

  @media (max-width: 700px) {
    div {
      gap: 0;
      margin-inline: calc(-1 * var(--s12));
      line-height: 1.2;
    }
  }
</style>
