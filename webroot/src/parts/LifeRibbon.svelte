<script lang="ts">
  import type { Snippet } from 'svelte'
  import { type DayNumber, fullDay } from '../words/format'
  import { addYears, type Life, type Period } from '../logic/life'
  import { dayAt, type Layout, outline } from '../logic/ribbon'
  import { w } from '../words'
  import Ribbon from './Ribbon.svelte'

  interface Props {
    life: Life
    /** The days that are shown, both included. */
    from: DayNumber
    to: DayNumber
    layout: Layout
    columns: number
    width: number
    height: number
    names?: boolean
    /** The day that is pointed at. */
    at?: DayNumber | undefined
    period?: Period | undefined
    /** Lets all nights but those in this town step back. */
    town?: number | undefined
    /** Lets all nights step back. */
    faint?: boolean
    /** What this ribbon is called for screen readers. */
    label?: string
    onpoint?: (day: DayNumber) => void
    onpick?: (period: Period | undefined) => void
    onopen?: (day: DayNumber) => void
    /** Axes, drawn behind. */
    children?: Snippet
    /** Drawn over the nights. */
    over?: Snippet
  }
  /** A ribbon that people can point at. Dragging, or Shift with the arrow keys, picks a period; on a phone after holding a finger still. */
  let { life, from, to, layout, columns, width, height, names = false, at, period, town, faint = false, label = w.life.ribbon, onpoint, onpick, onopen, children, over }: Props = $props()

  const HOLD = 350
  const MOVED = 5
  let svg: SVGSVGElement
  let press: { day: DayNumber; x: number; y: number; picks: boolean; wasAt: boolean; moved: boolean } | undefined
  let hold: ReturnType<typeof setTimeout> | undefined

  function dayOfEvent(e: PointerEvent): DayNumber | undefined {
    const b = svg.getBoundingClientRect()
    const day = dayAt(life, layout, e.clientX - b.left, e.clientY - b.top)
    return day !== undefined && day >= from && day <= to ? day : undefined
  }

  const ordered = (a: DayNumber, b: DayNumber): Period => ({ from: Math.min(a, b), to: Math.max(a, b) })

  function down(e: PointerEvent) {
    const day = dayOfEvent(e)
    if (day === undefined || e.button > 0) return
    const isMouse = e.pointerType === 'mouse'
    press = { day, x: e.clientX, y: e.clientY, picks: isMouse && !!onpick, wasAt: at === day, moved: false }
    if (!isMouse) {
      hold = setTimeout(() => {
        if (press && !press.moved && onpick) {
          press.picks = true
          onpick({ from: press.day, to: press.day })
        }
      }, HOLD)
      onpoint?.(day)
    }
    svg.setPointerCapture(e.pointerId)
  }

  function move(e: PointerEvent) {
    const day = dayOfEvent(e)
    if (press && Math.hypot(e.clientX - press.x, e.clientY - press.y) > MOVED) press.moved = true
    if (day === undefined) return
    if (press?.picks && press.moved) onpick?.(ordered(press.day, day))
    else if (!period && (press || e.pointerType === 'mouse') && day !== at) onpoint?.(day)
  }

  function up(e: PointerEvent) {
    clearTimeout(hold)
    const done = press
    press = undefined
    if (!done || done.moved || (e.pointerType !== 'mouse' && done.picks)) return
    if (period) onpick?.(undefined)
    else if (e.pointerType === 'mouse' || done.wasAt) onopen?.(done.day)
  }

  function cancel() {
    clearTimeout(hold)
    press = undefined
  }

  const STEPS: Record<string, (day: DayNumber) => DayNumber> = {
    ArrowLeft: (d) => d - 1,
    ArrowRight: (d) => d + 1,
    ArrowUp: (d) => addYears(d, -1),
    ArrowDown: (d) => addYears(d, 1),
    Home: () => life.first,
    End: () => life.last,
  }

  function key(e: KeyboardEvent) {
    if (e.ctrlKey || e.metaKey || e.altKey) return
    const now = at ?? to
    const next = STEPS[e.key]?.(now)
    if (next !== undefined) {
      const day = Math.max(life.first, Math.min(life.last, next))
      if (e.shiftKey && onpick) onpick(period ? (now === period.from && now !== period.to ? ordered(day, period.to) : ordered(period.from, day)) : ordered(now, day))
      onpoint?.(day)
    } else if (e.key === 'Enter') onopen?.(now)
    else if (e.key === 'Escape' && period) onpick?.(undefined)
    else return
    e.preventDefault()
  }

  const ring = $derived.by(() => {
    if (at === undefined || at < from || at > to || period) return undefined
    const [column, row] = layout.place(at)
    const pad = layout.px > 14 ? 1 : 2
    return { x: layout.left + column * layout.px - pad, y: layout.top + row * layout.row + (layout.row - layout.high) / 2 - 2, width: layout.px + 2 * pad - 1, height: layout.high + 4 }
  })
  const shown = $derived(period && { from: Math.max(from, period.from), to: Math.min(to, period.to) })
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<svg
  bind:this={svg} {width} {height} viewBox="0 0 {width} {height}" tabindex="0" role="application" aria-label="{label}{at === undefined ? '' : ` ${fullDay(at)}`}"
  onpointerdown={down} onpointermove={move} onpointerup={up} onpointercancel={cancel} onkeydown={key} data-testid="ribbon"
>
  {@render children?.()}
  <g class={{ back: faint || !!shown || town !== undefined }}><Ribbon {life} {from} {to} {layout} names={names && !shown && town === undefined} /></g>
  {#if town !== undefined}<Ribbon {life} {from} {to} {layout} {town} />{/if}
  {@render over?.()}
  {#if shown && shown.from <= shown.to}
    <Ribbon {life} from={shown.from} to={shown.to} {layout} {names} />
    <path class="mark" d={outline(layout, shown.from, shown.to, columns)} />
  {/if}
  {#if ring}<rect class="mark" {...ring} rx="3" />{/if}
</svg>

<style>
  svg {
    display: block;
    overflow: visible;
    touch-action: pan-y;
    user-select: none;
    cursor: pointer;
  }

  svg:focus-visible {
    border-radius: var(--r);
    outline-offset: 6px;
  }

  .back {
    opacity: 0.3;
  }

  .mark {
    fill: none;
    stroke: var(--text);
    stroke-width: 2;
    pointer-events: none;
  }
</style>
