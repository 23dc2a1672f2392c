<script lang="ts">
  import type { PhotoCluster } from '../api/photos'
  import type { Entry } from '../api/types'
  import { photosAmong, whereOf } from '../logic/photos'
  import type { View } from '../logic/url'
  import { listOf } from './lists.svelte'
  import Markers from './Markers.svelte'
  import { viewer } from './viewer.svelte'

  /** The photos among the entries of a day, on its map. */
  let { entries, view }: { entries: Entry[]; view: View } = $props()

  const photos = $derived(photosAmong(entries))
  const clusters = $derived(photos.flatMap((photo): PhotoCluster[] => {
    const at = whereOf(photo)
    return at ? [{ count: 1, bbox: [...at, ...at], photo }] : []
  }))
</script>

{#if clusters.length}<Markers {clusters} {view} onopen={({ photo }) => viewer.open(listOf(photos), photos.findIndex(({ id }) => id === photo.id))} />{/if}
