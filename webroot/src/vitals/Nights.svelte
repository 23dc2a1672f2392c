<script lang="ts">
  import { type Night, sleepNights } from '../api/vitals'
  import { dayOf, fullDay } from '../words/format'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import NightChart from './NightChart.svelte'
  import type { Shown } from './period'

  /** One night of a week or month, at first the latest. Create it again for another period. */
  let { shown, zone }: { shown: Shown; zone: string } = $props()

  let nights = $state.raw<Night[] | undefined>()
  let chosen = $state<string | undefined>()
  const dates = $derived([...new Set(nights?.map((night) => night.date))].toReversed())
  const date = $derived(dates.find((known) => known === chosen) ?? dates[0])

  $effect(() => {
    void lake.dataVersion
    const stop = new AbortController()
    sleepNights({ from: shown.from, to: shown.to, zone }, stop.signal).then((all) => (nights = all), (e: unknown) => stop.signal.aborted || lake.report(e))
    return () => stop.abort()
  })
</script>

{#if date}
  <section data-testid="nights">
    <header>
      <h2>{w.vitals.night}</h2>
      <select class="input" aria-label={w.vitals.nightTo} value={date} onchange={(e) => (chosen = e.currentTarget.value)}>
        {#each dates as one (one)}<option value={one}>{fullDay(dayOf(one))}</option>{/each}
      </select>
    </header>
    {#each nights?.filter((night) => night.date === date) ?? [] as night (night.start)}<NightChart {night} />{/each}
  </section>
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s8);
    margin-bottom: var(--s24);
  }

  header {
    display: flex;
    align-items: center;
    gap: var(--s12);
  }
</style>
