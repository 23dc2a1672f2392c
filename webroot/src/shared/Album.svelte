<script lang="ts">
  import type { Snippet } from 'svelte'
  import { w } from '../words'
  import { dateTime, dayOf, dayRange } from '../words/format'
  import PhotoGrid from './PhotoGrid.svelte'
  import { PhotoSource } from './photos'
  import PhotoViewer from './PhotoViewer.svelte'
  import { type PhotoLoader, type Picture, titleOf, type View } from './view'

  /** A shared album. Its thumbnails are loaded as they come near the screen. */
  let { view, loadPhoto, notice }: { view: View; loadPhoto: PhotoLoader; notice: Snippet | undefined } = $props()

  const s = w.shared
  const source = new PhotoSource((id, size) => loadPhoto(id, size))
  let openId = $state<string | undefined>()

  const photos = $derived(view.photos ?? [])
  const openPhoto = $derived(photos.find(({ id }) => id === openId))
  const days = $derived(photos.flatMap(({ day }) => (day ? [dayOf(day)] : [])))
  const facts = $derived([s.photoCount(photos.length), ...(days.length ? [dayRange(Math.min(...days), Math.max(...days))] : [])])

  const open = (photo: Picture | undefined) => (openId = photo?.id)
</script>

<div class="album" data-idle="true" data-testid="shared-view">
  <h1><bdi>{titleOf(view)}</bdi></h1>
  {@render notice?.()}
  <p class="dim" data-testid="shared-facts">{photos.length ? facts.join(' · ') : s.emptyAlbum}</p>
  {#if photos.length}<PhotoGrid {photos} {source} onopen={open} look="large" />{/if}
  <p class="dim small">{s.expires(dateTime(view.expires))}</p>
</div>
{#if openPhoto}<PhotoViewer {photos} photo={openPhoto} {source} onshow={open} />{/if}

<style>
  .album {
    height: 100%;
    padding: var(--s24) max(var(--margin), (100% - 1200px) / 2);
    overflow-y: auto;
  }

  h1 {
    overflow-wrap: anywhere;
  }

  p {
    margin: var(--s4) 0 var(--s16);
  }
</style>
