<script lang="ts">
  import type { DayData } from '../day/data.svelte'
  import Entries from '../day/Entries.svelte'
  import Hours from '../day/Hours.svelte'
  import { withConversations } from '../logic/entries'
  import { dayAt } from '../logic/live'
  import { partsOf } from '../logic/story'
  import { contentTitle, dayTitle, todayTitle } from '../logic/titles'
  import { PeriodDocuments } from '../periods/documents.svelte'
  import DocumentSection from '../periods/DocumentSection.svelte'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { href, router } from '../state/router.svelte'
  import DayValues from '../vitals/DayValues.svelte'
  import { w } from '../words'
  import { type DayNumber, isoOf } from '../words/format'

  /** A day without its map: the title, which opens it, its hours, health values, entries and documents. */
  let { day, data, nothing }: { day: DayNumber; data: DayData; nothing: string } = $props()

  let width = $state(0)
  const documents = new PeriodDocuments(() => ({ from: isoOf(day), to: isoOf(day + 1) }))
  const isLoaded = $derived(data.isComplete && documents.loaded.isSettled && data.shown?.day === day)
  const parts = $derived(data.shown?.diary ? partsOf(data.shown.diary) : [])
  const here = $derived(devices.here && dayAt(devices.here) === day ? devices.here : undefined)
  const entries = $derived(withConversations(data.entries))
  const title = $derived.by(() => {
    if (parts.length) return (here ? todayTitle : dayTitle)(lake.life, day, parts)
    return here?.town || (contentTitle(data.entries, data.values) ?? (documents.total ? w.periods.documents(documents.total) : data.shown?.loose ? w.day.noPlaces : nothing))
  })
</script>

<div bind:clientWidth={width}>
  {#if isLoaded && data.span}
    {const { start, zone } = $derived(data.span)}
    <p class="lead"><a class="link" href={href('day', isoOf(day))} data-testid="day-title">{title}</a></p>
    {#if parts.length && width}
      <svg {width} height="66" role="img" aria-label={w.day.ribbon}><Hours {parts} {width} home={lake.life?.towns[lake.life.home(day)]?.name} moment={here && Date.parse(here.time)} /></svg>
    {/if}
    <DayValues values={data.values} />
    {#if entries.length}
      <Entries {entries} since={Date.parse(start)} isWay={false} {zone} open={undefined} expanded={['event']} onopen={({ id }) => router.navigate({ page: 'day', id: isoOf(day), entry: id })} />
    {/if}
    <DocumentSection {documents} hasDates={false} />
  {:else}
    <p class="lead dim" role="status">{w.day.loading}</p>
  {/if}
</div>

<style>
  svg {
    display: block;
    max-width: 100%;
    margin: var(--s8) 0;
  }
</style>
