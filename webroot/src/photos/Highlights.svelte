<script lang="ts">
  import { type PhotoFilter, photoSample } from '../api/photos'
  import { w } from '../words'
  import { Loaded } from './loaded.svelte'
  import PhotoSection from './PhotoSection.svelte'

  /** A selection of the photos of a place or period; nothing if there are none. */
  let { filter, columns, rows, title = w.pages.photos }: { filter: PhotoFilter; columns: number; rows: number; title?: string } = $props()

  const sample = new Loaded(() => ({ filter, limit: columns * rows }), (request, signal) => photoSample(request.filter, request.limit, signal))
</script>

{#if sample.value}<PhotoSection {title} {...sample.value} {filter} {columns} />{/if}
