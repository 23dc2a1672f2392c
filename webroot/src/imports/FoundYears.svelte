<script lang="ts">
  import type { DayNumber } from '../words/format'
  import { type Period, startOfYear, UNKNOWN, yearOf } from '../logic/life'
  import { lineLayout, strokes } from '../logic/ribbon'
  import Ribbon from '../parts/Ribbon.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** The years in which something was found: a stroke for each day, and the nights as soon as they are worked out. */
  let { days, period }: { days: DayNumber[]; period: Period } = $props()

  const LABEL = 44
  let width = $state(0)

  const years = $derived({ first: yearOf(period.from), last: yearOf(period.to) })
  const from = $derived(startOfYear(years.first))
  const to = $derived(startOfYear(years.last + 1) - 1)
  const layout = $derived(lineLayout(from, to, Math.max(1, width)))
  const life = $derived(lake.life)
  const known = $derived(life && { from: Math.max(from, life.first), to: Math.min(to, life.last) })
  const found = $derived(strokes(days.filter((d) => d >= from && d <= to && (life?.night(d) ?? UNKNOWN) === UNKNOWN), layout))
  const step = $derived(Math.ceil(LABEL / (layout.px * 365)))
  const labels = $derived(Array.from({ length: years.last - years.first + 1 }, (_, i) => years.first + i).filter((_, i) => i % step === 0))
</script>

<div bind:clientWidth={width}>
  <svg {width} height="48" role="img" aria-label="{w.add.found}: {w.add.years(years.first, years.last)}">
    <rect {width} height="14" y="5" fill="var(--press)" />
    {#if life && known && known.from <= known.to}<Ribbon {life} from={known.from} to={known.to} {layout} />{/if}
    <path d={found} fill="var(--dim)" />
    {#each labels as year (year)}<text class="num" x={(startOfYear(year) - from) * layout.px} y="44">{year}</text>{/each}
  </svg>
</div>

<style>
  div {
    height: 48px;
  }

  svg {
    display: block;
  }

  text {
    fill: var(--dim);
    font: var(--t13);
  }
</style>
