<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import * as api from '../api/lake'
  import type { DayCount } from '../api/types'
  import { dayOf, longDay } from '../words/format'
  import { around, type LonLat } from '../logic/geo'
  import type { Range } from '../logic/url'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import PlaceSummary from './PlaceSummary.svelte'

  interface Props {
    at: LonLat
    /** Id of the place that was clicked. */
    place: string | undefined
    zoom: number
    range: Range | undefined
    onclose: () => void
  }
  /** What is known of a spot on the map: a place, or the days on which one passed. */
  let { at, place, zoom, range, onclose }: Props = $props()

  const REACH = 12
  const FEW = 3
  let shown = $state.raw<Awaited<ReturnType<typeof api.place>> | undefined>()
  let days = $state.raw<DayCount[] | undefined>()

  $effect(() => {
    const abort = new AbortController()
    const failed = (e: unknown) => !abort.signal.aborted && lake.report(e)
    if (place) api.place(place, abort.signal).then((found) => (shown = found), failed)
    else api.daysIn(around(at, zoom, REACH), { from: range?.from, to: range?.to }, abort.signal).then((found) => (days = found), failed)
    return () => abort.abort()
  })
</script>

{#if shown || days}
  <section class="card" aria-live="polite" data-testid="spot">
    <button class="button plain icon tool" aria-label={w.close} onclick={onclose}><X size={18} /></button>
    {#if shown}
      <h2>{shown.place.name}</h2>
      <p><PlaceSummary {shown} /></p>
      <p class="actions"><a class="link" href={href('place', shown.place.id)}>{w.place.open}</a></p>
    {:else if days?.length}
      <h2>{w.map.passedOn(days.length)}</h2>
      <ul>{#each days.toReversed().slice(0, FEW) as d (d.day)}<li><a class="link" href={href('day', d.day)}>{longDay(dayOf(d.day))}</a></li>{/each}</ul>
      {#if days.length > FEW}<p class="dim">{w.map.firstOn(longDay(dayOf(days[0]?.day ?? '')))}</p>{/if}
    {:else}
      <h2>{w.map.never}</h2>
    {/if}
  </section>
{/if}

<style>
  section {
    position: relative;
    padding: var(--s12) 48px var(--s12) var(--s16);
    text-wrap: pretty;
  }

  .icon {
    position: absolute;
    top: 4px;
    inset-inline-end: 4px;
  }

  .actions {
    margin-top: var(--s8);
  }
</style>
