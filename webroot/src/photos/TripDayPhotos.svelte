<script lang="ts">
  import { type PhotoFilter, photoSample } from '../api/photos'
  import { type DayNumber, isoOf } from '../words/format'
  import { Loaded } from './loaded.svelte'
  import Strip from './Strip.svelte'
  import { viewer } from './viewer.svelte'
  import { whenVisible } from './visible'

  /** A few photos of one day of a trip, loaded when they come into view. The viewer pages through the whole trip. */
  let { day, trip }: { day: DayNumber; trip: PhotoFilter } = $props()

  const COLUMNS = 4
  let wasVisible = $state(false)
  const sample = new Loaded(() => (wasVisible ? { from: isoOf(day), to: isoOf(day + 1) } : undefined), (filter, signal) => photoSample(filter, COLUMNS, signal))
</script>

<div {@attach whenVisible((is) => (wasVisible ||= is))}>
  {#if sample.value}<Strip photos={sample.value.photos} columns={COLUMNS} more={sample.value.total - sample.value.photos.length} onopen={(photo) => viewer.openIn(trip, photo)} />{/if}
</div>

<style>
  div {
    margin: 2px var(--s24) var(--s8) 116px;
    aspect-ratio: 16 / 3;
  }
</style>
