<script lang="ts">
  import type { Minute } from '../api/cache'
  import { hourChart, hourText, lastHour, percent } from '../logic/cache'
  import { clock } from '../words/format'
  import { w } from '../words'

  /** Requests and hits of the last hour, minute by minute. */
  let { history: counted }: { history: Minute[] } = $props()
  const s = w.settings.cachePage
  const history = $derived(lastHour(counted))
  const HEIGHT = 64
  let width = $state(240)
  let hovered = $state(-1)
  const chart = $derived(hourChart(history, width, HEIGHT))
  const minute = $derived(history[hovered])
  const slot = $derived(width / Math.max(1, history.length))

  const move = (e: PointerEvent) => {
    const box = (e.currentTarget as Element).getBoundingClientRect()
    hovered = Math.max(0, Math.min(history.length - 1, Math.floor((e.clientX - box.left) / slot)))
  }
</script>

<figure aria-label={hourText(history)}>
  <div class="plot" bind:clientWidth={width} aria-hidden="true">
    <svg {width} height={HEIGHT} role="presentation" onpointermove={move} onpointerleave={() => (hovered = -1)}>
      <rect width={width} height={HEIGHT} fill="transparent" />
      {#if minute}<rect class="hovered" x={hovered * slot} width={slot} height={HEIGHT} />{/if}
      <path d={chart.bars} />
      <line x1="0" x2={width} y1={HEIGHT - 0.5} y2={HEIGHT - 0.5} />
      {#each chart.lines as l (l)}<polyline points={l} />{/each}
      {#if chart.dot}<circle cx={chart.dot[0]} cy={chart.dot[1]} r="3" />{/if}
    </svg>
  </div>
  <figcaption class="small dim num" aria-hidden="true">
    {#if minute}<span>{clock(minute.at)}</span><span>{s.requests(minute.requests)}{minute.hitRatio === null ? '' : `, ${s.hits(percent(minute.hitRatio))}`}</span>
    {:else if !chart.peak}<span>{s.quietHour}</span>
    {:else}<span>{s.hourAgo}</span><span class="legend"><span><i class="stroke"></i>{s.hitRatio}</span><span><i class="block"></i>{s.requestsAtMost(chart.peak)}</span></span><span>{s.now}</span>{/if}
  </figcaption>
</figure>

<style>
  .plot {
    position: relative;
    height: 64px;
  }

  svg {
    position: absolute;
    inset: 0;
    display: block;
  }

  path,
  .block {
    fill: var(--days2);
    background: var(--days2);
  }

  .hovered {
    fill: var(--press);
  }

  line {
    stroke: var(--line);
  }

  polyline {
    fill: none;
    stroke: var(--text);
    stroke-width: 2;
    stroke-linejoin: round;
  }

  circle {
    fill: var(--text);
  }

  figcaption {
    display: flex;
    justify-content: space-between;
    gap: var(--s8);
    margin-top: var(--s4);
  }

  figcaption > :not(.legend) {
    white-space: nowrap;
  }

  .legend {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 var(--s12);
    min-width: 0;
  }

  i {
    display: inline-block;
    width: 10px;
    height: 10px;
    margin-inline-end: 6px;
    border-radius: 2px;
    vertical-align: -1px;
  }

  .stroke {
    height: 2px;
    background: var(--text);
    vertical-align: 3px;
  }
</style>
