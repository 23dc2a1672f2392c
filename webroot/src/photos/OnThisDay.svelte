<!-- A row of photos for today's date in each earlier year. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity'
  import { photoDays } from '../api/photos'
  import { dayMonth, dayOf, isoOf, longDay, today } from '../words/format'
  import { w } from '../words'
  import Highlights from './Highlights.svelte'
  import { Loaded } from './loaded.svelte'

  const isPhone = new MediaQuery('max-width: 700px')
  const now = isoOf(today())
  const days = new Loaded(() => now, async (date, signal) => (await photoDays({}, signal)).days.map(({ day }) => day).filter((day) => day < date && day.endsWith(date.slice(4))))
</script>

{#each days.value ?? [] as day (day)}
  <Highlights title={longDay(dayOf(day))} filter={{ from: day, to: isoOf(dayOf(day) + 1) }} columns={isPhone.current ? 3 : 6} rows={1} />
{/each}
{#if days.value?.length === 0}<p class="lead dim">{w.photos.noneOnThisDay(dayMonth(today()))}</p>{/if}

<style>
  p {
    margin-top: var(--s16);
  }
</style>
