<script lang="ts">
  import type { GroupRow } from '../api/answers'
  import { vitalSeries } from '../api/vitals'
  import { loadAnswer } from '../answers/load'
  import { nameGroup } from '../answers/names'
  import { formatRoute } from '../logic/url'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import { lake } from '../state/lake.svelte'
  import { routeAt } from '../vitals/period'
  import { valueText } from '../vitals/units'
  import { w } from '../words'
  import { count, dayOf, hereOn, isoOf, today } from '../words/format'
  import { averageOf } from './averages'
  import type { Days } from './documents.svelte'

  /** The average steps and sleep of a trip or year, and its workouts; nothing without such data. */
  let { days }: { days: Days } = $props()

  const LONGEST_MONTH = 31
  const s = w.periods
  const has = (kind: string) => !!lake.summary?.features[kind]
  const kinds = $derived(['steps', 'sleep'].filter(has))
  const series = new Loaded({
    key: () => JSON.stringify([days, kinds]),
    load: async (signal) => (await Promise.all(kinds.map((kind) => vitalSeries({ ...days, kind, by: 'year', zone: hereOn(today()).zone }, signal)))).flat(),
  })
  const query = $derived({ operation: 'rank', subject: 'workouts', by: 'sport', measure: 'count', from: days.from, to: isoOf(dayOf(days.to) - 1) } as const)
  const workouts = loadAnswer(() => (has('workout') ? { ...query, limit: 20 } : undefined))
  const sports = $derived(workouts.value?.answer?.rows?.filter((row): row is GroupRow => !('start' in row)) ?? [])

  const tiles = $derived([
    ...(series.value ?? []).map((one) => {
      const average = averageOf(one.points)
      const [name, over] = one.kind === 'sleep' ? [s.sleepPerNight, s.overNights] : [s.stepsPerDay, s.overDays]
      return { name, value: valueText(one, average.value), detail: over(average.days) }
    }),
    ...(sports.length ? [{ name: s.workouts, value: count(sports.reduce((sum, row) => sum + row.value, 0)), detail: sports.map((row) => `${nameGroup(query, row)} ${count(row.value)}`).join(', ') }] : []),
  ])
  const address = $derived(formatRoute(routeAt(dayOf(days.to) - dayOf(days.from) > LONGEST_MONTH ? 'month' : 'day', days.from)))
  const failed = $derived([series, workouts].find((one) => one.error))
</script>

{#if tiles.length || failed}
  <section data-testid="period-health">
    <h2>{w.pages.vitals}</h2>
    {#if failed}<LoadState of={failed} />{/if}
    <ul class="value-cards">
      {#each tiles as { name, value, detail } (name)}
        <li><a href={address}><span class="dim small">{name}</span> <b class="num">{value}</b> <span class="dim small">{detail}</span></a></li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section {
    margin: var(--s24) 0;
  }

  ul {
    margin-top: var(--s8);
  }
</style>
