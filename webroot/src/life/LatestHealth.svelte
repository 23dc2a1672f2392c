<script lang="ts">
  import { type Series, vitalSeries } from '../api/vitals'
  import { type DayNumber, hereOn, isoOf, longDay } from '../words/format'
  import { lake } from '../state/lake.svelte'
  import DayValues from '../vitals/DayValues.svelte'
  import { ofDay } from '../vitals/units'
  import { w } from '../words'

  /** The health values of the latest day that has any. */
  let { day }: { day: DayNumber } = $props()
  let values = $state.raw<Series[]>([])

  $effect(() => {
    void lake.dataVersion
    const stop = new AbortController()
    vitalSeries({ from: isoOf(day), to: isoOf(day + 1), zone: hereOn(day).zone }, stop.signal).then((all) => (values = ofDay(all)), (e: unknown) => lake.report(e))
    return () => stop.abort()
  })
</script>

{#if values.length}
  <section data-testid="latest-health">
    <h2><span>{w.pages.vitals} <span class="dim small">{longDay(day)}</span></span><a class="link" href="#/vitals">{w.vitals.charts}</a></h2>
    <DayValues {values} />
  </section>
{/if}

<style>
  section {
    max-width: 640px;
    margin-bottom: var(--s24);
  }

  h2 {
    display: flex;
    justify-content: space-between;
    gap: var(--s16);
  }

  .small {
    font-weight: 400;
  }
</style>
