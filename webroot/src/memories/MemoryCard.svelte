<script lang="ts">
  import { photoSample } from '../api/photos'
  import type { DiaryDay } from '../api/types'
  import type { Memory } from '../logic/memories'
  import { partsOf } from '../logic/story'
  import { dayTopic, tripTitle } from '../logic/titles'
  import { Loaded } from '../photos/loaded.svelte'
  import Strip from '../photos/Strip.svelte'
  import { viewer } from '../photos/viewer.svelte'
  import { diary } from '../state/diary.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import { fullDay, isoOf } from '../words/format'

  /** One earlier day with its title, note and some of its photos. */
  let { memory }: { memory: Memory } = $props()

  const MOST_PHOTOS = 6
  /** Below this width in pixels, a row has half as many photos. */
  const WIDE = 720

  let width = $state(0)
  let story = $state.raw<DiaryDay | undefined>()
  const { day, photos, note } = $derived(memory)
  const life = $derived(lake.history)
  const trip = $derived(life?.trip(day))
  const filter = $derived({ from: isoOf(day), to: isoOf(day + 1) })
  const sample = new Loaded(() => (photos ? filter : undefined), (wanted, signal) => photoSample(wanted, MOST_PHOTOS, signal))
  const step = $derived(width < WIDE && photos > MOST_PHOTOS / 2 ? Math.min(photos, MOST_PHOTOS) / (MOST_PHOTOS / 2) : 1)
  const columns = $derived(width < WIDE ? MOST_PHOTOS / 2 : MOST_PHOTOS)
  const shown = $derived(Array.from({ length: columns }, (_, i) => sample.value?.photos[Math.floor(i * step)]).filter((photo) => photo !== undefined))
  const title = $derived(story?.date === isoOf(day) ? dayTopic(life, day, partsOf(story)) : life?.towns[life.night(day)]?.name)

  $effect(() => {
    if (lake.life?.has(day)) diary.day(day).then((found) => (story = found), (e: unknown) => lake.report(e))
  })
</script>

<article bind:clientWidth={width} data-testid="memory">
  <p class="small dim">{w.memories.yearsAgo(memory.yearsAgo, memory.offset === 0)}{#if trip && life}&nbsp;· <a class="link" href={href('trip', isoOf(trip.from))}>{trip.name ?? w.day.partOf(tripTitle(life, trip))}</a>{/if}</p>
  <p><a class="day" href={href('day', isoOf(day))}>{#if title}<b>{title}</b> <span class="dim">{fullDay(day)}</span>{:else}<b>{fullDay(day)}</b>{/if}</a></p>
  {#if note}<p class="note">{note}</p>{/if}
  {#if shown.length}<div class="photos"><Strip photos={shown} {columns} more={photos - shown.length} onopen={(photo) => viewer.openIn(filter, photo)} /></div>{/if}
</article>

<style>
  .day {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s12);
    padding: var(--s4) 0;
    overflow-wrap: anywhere;
  }

  .day:hover b {
    text-decoration: underline;
  }

  .note {
    display: -webkit-box;
    overflow: hidden;
    padding-inline-start: var(--s12);
    border-inline-start: 2px solid var(--edge);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 4;
    line-clamp: 4;
  }

  .photos {
    margin-top: var(--s8);
  }
</style>
