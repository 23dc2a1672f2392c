<script lang="ts">
  import type { DayNumber } from '../words/format'
  import type { Life } from '../logic/life'
  import { draw, type Layout, runs } from '../logic/ribbon'

  interface Props {
    life: Life
    from: DayNumber
    to: DayNumber
    layout: Layout
    names?: boolean
    /** Only nights in this town. */
    town?: number | undefined
  }
  /** The nights of a life as a part of an SVG: blocks for nights away, a calm band for the time at home. */
  let { life, from, to, layout, names = false, town }: Props = $props()

  const pen = document.createElement('canvas').getContext('2d')
  function width(text: string): number {
    if (!pen) return text.length * 7
    pen.font = "620 12px 'Inter Variable'"
    return pen.measureText(text).width
  }

  const drawing = $derived(draw(life, runs(life, from, to, layout).filter((r) => town === undefined || r.town === town), layout, names ? width : undefined))
</script>

<g class="ribbon">
  {#each drawing.bands as [colour, path] (colour)}<path d={path} fill={colour} />{/each}
  <path d={drawing.unknown} fill="url(#hatch)" />
  <g class="away">{#each drawing.blocks as [colour, path] (colour)}<path d={path} fill={colour} />{/each}</g>
  {#if drawing.cuts}<path d={drawing.cuts} stroke="var(--ground)" />{/if}
  {#each drawing.names as n (n.x + n.y * 10_000)}<text x={n.x} y={n.y} fill={n.colour} stroke={n.halo}>{n.text}</text>{/each}
</g>

<style>
  text {
    font: 620 12px var(--font);
    stroke-width: 3px;
    stroke-linejoin: round;
    paint-order: stroke;
    pointer-events: none;
  }
</style>
