<script lang="ts">
  import { lastAt } from '../logic/gallery'
  import { type Layout, rowStarts } from '../logic/gallery-layout'
  import { monthTitle } from '../logic/photos'
  import { w } from '../words'

  interface Props {
    layout: Layout
    /** The scroll position of the grid. */
    top: number
    onjump: (top: number) => void
  }
  /** The years beside the grid. Dragging or the arrow keys jump to a month. */
  let { layout, top, onjump }: Props = $props()

  const LABEL_HEIGHT = 22
  let height = $state(0)
  let pointed = $state<number | undefined>()

  const stops = $derived(rowStarts(layout))
  const stopAt = (y: number) => lastAt(stops, y, (stop) => stop.top)
  const current = $derived(stopAt(top + 1))
  const index = $derived(current ? stops.indexOf(current) : 0)
  const years = $derived.by(() => {
    const labels: { year: string; y: number }[] = []
    for (const [i, { key, top: start }] of stops.entries()) {
      const [year, y] = [key.slice(0, -3), (start / layout.height) * height]
      if (year !== stops[i - 1]?.key.slice(0, -3) && y >= (labels.at(-1)?.y ?? -Infinity) + LABEL_HEIGHT) labels.push({ year, y })
    }
    return labels
  })

  function point(e: PointerEvent & { currentTarget: HTMLElement }) {
    pointed = Math.max(0, Math.min(1, (e.clientY - e.currentTarget.getBoundingClientRect().top) / height))
    if (e.type === 'pointerdown') e.currentTarget.setPointerCapture(e.pointerId)
    if (e.buttons) onjump(pointed * layout.height)
  }

  function onkeydown(e: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1, PageDown: 12, PageUp: -12, End: Infinity, Home: -Infinity }[e.key]
    if (!step) return
    e.preventDefault()
    onjump(stops[Math.max(0, Math.min(stops.length - 1, index + step))]?.top ?? 0)
  }
</script>

<div role="slider" tabindex="0" aria-label={w.photos.jump} aria-orientation="vertical" aria-valuemin="0" aria-valuemax={stops.length - 1} aria-valuenow={index} aria-valuetext={monthTitle(current?.key ?? '')}
  bind:clientHeight={height} onpointerdown={point} onpointermove={point} onpointerleave={() => (pointed = undefined)} {onkeydown} data-testid="scrubber">
  {#each years as { year, y } (year)}<span class="small dim num" style:top="{y}px">{year || '?'}</span>{/each}
  <i style:top="{(top / layout.height) * height}px"></i>
  {#if pointed !== undefined}<b class="tip" style:top="{pointed * height}px">{monthTitle(stopAt(pointed * layout.height)?.key ?? '')}</b>{/if}
</div>

<style>
  div {
    position: relative;
    margin: var(--s12) var(--s4) var(--s24) 0;
    cursor: row-resize;
    touch-action: none;
    user-select: none;
  }

  span,
  i,
  b {
    position: absolute;
    pointer-events: none;
  }

  span {
    inset-inline: 0;
    text-align: center;
  }

  i {
    inset-inline: 4px;
    height: 2px;
    background: var(--text);
  }

  b {
    z-index: 2;
    inset-inline-end: 100%;
    white-space: nowrap;
    translate: 0 -50%;
  }
</style>
