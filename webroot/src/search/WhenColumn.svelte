<script lang="ts">
  import { count, type DayNumber, isoOf } from '../words/format'
  import { type Period, startOfYear } from '../logic/life'
  import { yearColumn } from '../logic/ribbon'
  import { periodLabel, periodOf } from '../logic/search-query'
  import { withOptions } from '../logic/search-route'
  import { dayAtShare, type YearMarks } from '../logic/search-when'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** The days with results, a row per year. A click selects a year, and dragging a period. */
  let { years, results }: { years: YearMarks[]; results: Record<string, number> } = $props()

  /** A pointer that moves fewer pixels is clicking. */
  const MIN_DRAG = 4
  let root: HTMLElement
  let press: { day: DayNumber; x: number; y: number } | undefined
  let dragged = $state.raw<Period | undefined>()

  const chosen = $derived(periodOf(router.route.search ?? {}))
  const period = $derived(dragged ?? chosen)
  const wholeYear = (year: number): Period => ({ from: startOfYear(year), to: startOfYear(year + 1) - 1 })
  const isChosen = (year: number) => chosen?.from === wholeYear(year).from && chosen.to === wholeYear(year).to
  const select = (p: Period | undefined) => router.navigate(withOptions(router.route, { from: p && isoOf(p.from), to: p && isoOf(p.to + 1) }))

  /** One path for each colour. */
  const paths = (days: YearMarks['days']) => [...new Set(days.map((d) => d.hue))].map((hue) => ({
    colour: hue === undefined ? 'var(--text)' : `var(--town${hue})`,
    path: days.filter((d) => d.hue === hue).map((d) => `M${yearColumn(d.day) + 0.5} 0v16`).join(''),
  }))

  function dayAt(e: PointerEvent): DayNumber {
    const boxes = [...root.querySelectorAll('svg')].map((svg) => svg.getBoundingClientRect())
    const row = Math.max(0, boxes.findLastIndex((box) => box.top - 6 <= e.clientY))
    return dayAtShare(years[row]?.year ?? 0, (e.clientX - (boxes[row]?.left ?? 0)) / (boxes[row]?.width ?? 1))
  }

  function onpointerdown(e: PointerEvent) {
    if (e.pointerType !== 'touch' && e.button === 0) press = { day: dayAt(e), x: e.clientX, y: e.clientY }
  }

  function onpointermove(e: PointerEvent) {
    if (!press || (!dragged && Math.hypot(e.clientX - press.x, e.clientY - press.y) < MIN_DRAG)) return
    // With the pointer captured, releasing it does not click a year.
    root.setPointerCapture(e.pointerId)
    const day = dayAt(e)
    dragged = { from: Math.min(day, press.day), to: Math.max(day, press.day) }
  }

  function onpointerup() {
    if (dragged) select(dragged)
    press = dragged = undefined
  }
</script>

<svelte:window {onpointermove} {onpointerup} onpointercancel={() => (press = dragged = undefined)} />

<aside bind:this={root} aria-label={w.search.when} data-testid="when">
  <h2>{w.search.when} <span class="dim">{period ? periodLabel(period) : ''}</span></h2>
  {#each years as { year, days } (year)}
    {const whole = $derived(wholeYear(year))}
    {const label = $derived(w.search.whenYear(year, days.length, results[year] ?? 0))}
    <button class={['num', { dim: !days.length }]} aria-pressed={isChosen(year)} aria-label={label} title={label} {onpointerdown} onclick={() => select(isChosen(year) ? undefined : whole)}>
      <span>{year}</span>
      <svg viewBox="0 0 366 16" preserveAspectRatio="none" aria-hidden="true">
        {#each paths(days) as { colour, path } (colour)}<path d={path} stroke={colour} stroke-width="1.6" />{/each}
        {#if period && period.from <= whole.to && period.to >= whole.from}
          {const left = $derived(yearColumn(Math.max(period.from, whole.from)))}
          <rect x={left} y="-3" width={yearColumn(Math.min(period.to, whole.to)) + 1 - left} height="22" />
        {/if}
      </svg>
      <span>{days.length ? count(days.length) : ''}</span>
    </button>
  {/each}
  <p class="dim">{w.search.whenText} {years.some((y) => y.days.some((d) => d.hue !== undefined)) ? w.search.whenNights : ''}</p>
</aside>

<style>
  h2 {
    margin: var(--s16) 0 var(--s8);
  }

  h2 span {
    margin-inline-start: var(--s8);
    font-weight: 400;
  }

  button {
    display: grid;
    grid-template-columns: 48px minmax(0, 1fr) 40px;
    align-items: center;
    width: 100%;
    height: 28px;
    padding: 0;
    border: 0;
    border-radius: 4px;
    background: none;
    text-align: start;
    cursor: pointer;
    user-select: none;
  }

  button:hover,
  [aria-pressed='true'] {
    font-weight: 620;
  }

  button > :last-child {
    text-align: end;
  }

  svg {
    width: 100%;
    height: 16px;
    overflow: visible;
    border-radius: 2px;
    background: var(--press);
  }

  rect {
    fill: none;
    stroke: var(--text);
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }

  p {
    margin-top: var(--s12);
  }

  @media (max-width: 700px) {
    button {
      height: var(--control);
    }
  }
</style>
