<script lang="ts">
  import { type PhotoFilter, photoSample } from '../api/photos'
  import { w } from '../words'
  import { Loaded } from './loaded.svelte'
  import PhotoSection from './PhotoSection.svelte'

  /** A selection of the photos of a place or period; nothing if there are none. */
  let { filter, columns, rows }: { filter: PhotoFilter; columns: number; rows: number } = $props()

  const sample = new Loaded(() => ({ filter, limit: columns * rows }), (request, signal) => photoSample(request.filter, request.limit, signal))
</script>

{#if sample.value}<PhotoSection title={w.pages.photos} {...sample.value} {filter} {columns} />{/if}
