<script lang="ts">
  import type { Series } from '../api/vitals'
  import { formatRoute, type Route } from '../logic/url'
  import { look } from '../state/look.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { inSlots, overall, type Shown, slotName, tickName } from './period'
  import { drawPlot } from './plot'
  import { colourOf, detailText, kindName, scaleOf, valueText } from './units'

  interface Props {
    series: Series
    shown: Shown
    /** Where a click on a date leads. */
    into: (date: string) => Route
  }
  /** One series as a chart, and as a table for the keyboard and screen readers. */
  let { series, shown, into }: Props = $props()

  let height = $state(0)
  let width = $state(0)
  let pointed = $state<number | undefined>()
  let hasTable = $state(false)

  const name = $derived(kindName(series.kind))
  const scale = $derived(scaleOf(series))
  const points = $derived(inSlots(shown.slots, series.points))
  const average = $derived(overall(series.points))
  const summary = $derived(w.vitals.average(valueText(series, average.value), average.days))
  const readout = $derived.by(() => {
    const date = shown.slots[pointed ?? -1]
    const p = points[pointed ?? -1]
    return date ? `${slotName(shown.by, date)}: ${p ? [valueText(series, p.value), detailText(series, p)].filter(Boolean).join(' · ') : w.vitals.gap}` : summary
  })

  function open(slot: number) {
    const point = points[slot]
    if (point) router.navigate(into(point.date))
  }

  function draw(target: HTMLElement) {
    void look.theme
    if (!width || !height) return
    const ticks = shown.slots.map((date) => tickName(shown.zoom, date))
    return drawPlot(target, { points, ticks, factor: scale.factor, hue: colourOf(series.kind), width, height, onpoint: (slot) => (pointed = slot), onopen: open })
  }
</script>

<p class="readout dim num" data-testid="readout">{readout}</p>
<div class={['plot', { opens: points[pointed ?? -1] }]} role="img" aria-label={w.vitals.chart(name, summary)} bind:clientWidth={width} bind:clientHeight={height}>
  <div {@attach draw}></div>
</div>
<details bind:open={hasTable}>
  <summary class="link small">{w.vitals.table}<span class="visually-hidden">: {name}</span></summary>
  {#if hasTable}
    <table class="num" aria-label={name}>
      <thead><tr class="dim small"><th scope="col">{w.vitals.by[shown.by]}</th><th scope="col">{shown.by === 'day' ? name : w.vitals.daily}</th><th scope="col">{w.vitals.notes}</th></tr></thead>
      <tbody>
        {#each shown.slots as date, i (date)}
          {const p = $derived(points[i])}
          <tr class={{ dim: !p }}>
            <th scope="row">{#if p}<a class="link" href={formatRoute(into(date))}>{slotName(shown.by, date)}</a>{:else}{slotName(shown.by, date)}{/if}</th>
            <td>{p ? valueText(series, p.value) : w.vitals.gap}</td>
            <td class="dim">{p ? detailText(series, p) : ''}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</details>

<style>
  .readout {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .plot {
    height: var(--plot);
    overflow: hidden;
  }

  .plot :global(.uplot) {
    font-family: inherit;
  }

  .opens {
    cursor: pointer;
  }

  summary {
    width: fit-content;
    padding: var(--s8) 0;
  }

  th,
  td {
    padding: var(--s8) var(--s8) var(--s8) 0;
    border-top: 1px solid var(--line);
    vertical-align: baseline;
  }
</style>
