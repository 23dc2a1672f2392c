<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { DayNumber } from '../words/format'
  import { type Life, startOfYear, yearOf } from '../logic/life'
  import { monthAxis, yearColumn } from '../logic/ribbon'
  import LifeRibbon from '../parts/LifeRibbon.svelte'
  import { w } from '../words'

  interface Props {
    life: Life
    day: DayNumber
    width: number
    onopen: (day: DayNumber) => void
    /** The hours of the day, at a width. */
    hours: Snippet<[number]>
  }
  /** The year's ribbon below the map, which opens into the hours of one day. */
  let { life, day, width, onopen, hours }: Props = $props()

  const year = $derived(yearOf(day))
  const yearRow = $derived({
    place: (d: DayNumber): [number, number] => [yearColumn(d), 0], start: () => startOfYear(year), px: width / 366, row: 24, low: 14, high: 20, left: 0, top: 20, gap: 0.5, cells: false,
  })
  const column = $derived(yearColumn(day) * yearRow.px)
</script>

<section class="dock" aria-label={w.day.ribbon}>
  <LifeRibbon {life} from={Math.max(life.first, startOfYear(year))} to={Math.min(life.last, startOfYear(year + 1) - 1)} layout={yearRow} columns={366} {width} height={46} at={day} {onopen}>
    {#each monthAxis(yearRow.px) as m, k (k)}<text class={{ on: k === 0 }} x={m.x} y="12">{k ? m.name : year}</text>{/each}
  </LifeRibbon>
  <svg {width} height="42" viewBox="0 0 {width} 42" aria-hidden="true"><path class="wedge" d="M{column} 0L0 42H{width}L{column + yearRow.px} 0z" /></svg>
  {@render hours(width)}
</section>

<style>
  .dock {
    position: absolute;
    inset: auto 0 0;
    height: 180px;
    padding: var(--s8) var(--s24);
    border-top: 1px solid var(--line);
    background: var(--ground);
  }

  svg {
    display: block;
  }

  .wedge {
    fill: var(--text);
    opacity: 0.07;
  }

  text {
    fill: var(--dim);
    font: var(--t13);
  }

  .on {
    fill: var(--text);
    font-weight: 620;
  }
</style>
