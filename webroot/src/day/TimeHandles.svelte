<script lang="ts">
  import { untrack } from 'svelte'
  import { clock } from '../words/format'
  import { fieldTime, typedInstant } from './typed-time'

  interface Props {
    /** What dragging can reach, UTC milliseconds. */
    from: number
    to: number
    zone: string
    /** The times that one can move, in order. A typed one can be out of order, or NaN. */
    values: number[]
    labels: string[]
    hue: number
    /** The names of the parts between them, or around a single one. */
    names: string[]
  }
  /** Times on a line that one drags, or moves with the arrow keys: a minute, with Shift ten. Each can also be typed. */
  let { from, to, zone, values = $bindable(), labels, hue, names }: Props = $props()

  const MINUTE = 60_000
  let bar: HTMLDivElement
  let dragged = $state<number | undefined>()

  /** A typed time is on the day that is nearest to the time at the start. */
  const initial = untrack(() => values)

  const share = (t: number) => Math.max(0, Math.min(100, (100 * (t - from)) / (to - from) || 0))
  const isSplit = $derived(values.length === 1)
  const blocks = $derived(isSplit ? [{ a: from, b: values[0] ?? from }, { a: values[0] ?? from, b: to }] : [{ a: values[0] ?? from, b: values[1] ?? to }])

  function set(i: number, t: number) {
    const low = (values[i - 1] || from) + (i ? 5 * MINUTE : 0)
    const high = (values[i + 1] || to) - (i < values.length - 1 ? 5 * MINUTE : 0)
    values = values.with(i, Math.max(low, Math.min(high, Math.round(t / MINUTE) * MINUTE)))
  }
  function move(e: PointerEvent) {
    if (dragged === undefined) return
    const b = bar.getBoundingClientRect()
    set(dragged, from + ((e.clientX - b.left) / b.width) * (to - from))
  }
  function key(e: KeyboardEvent, i: number) {
    const step = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }[e.key]
    if (!step) return
    e.preventDefault()
    e.stopPropagation()
    set(i, (values[i] || from) + step * (e.shiftKey ? 10 : 1) * MINUTE)
  }
</script>

<div class="bar" bind:this={bar}>
  {#each blocks as b, i (i)}
    <span class="block" style:left="{share(b.a)}%" style:width="calc({share(b.b) - share(b.a)}% - 2px)" style:background="var(--town{hue})" style:color="var(--on-town{hue})">{names[i] ?? ''}</span>
  {/each}
  {#each values as v, i (i)}
    <button type="button" role="slider" style:left="{share(v)}%" aria-label={labels[i]} aria-valuemin={from} aria-valuemax={to} aria-valuenow={v || from} aria-valuetext={clock(v || from, zone)}
      onpointerdown={(e) => { dragged = i; e.currentTarget.setPointerCapture(e.pointerId) }} onpointermove={move} onpointerup={() => (dragged = undefined)} onkeydown={(e) => key(e, i)}></button>
  {/each}
</div>
<div class="fields">
  {#each values as v, i (i)}
    <label><span class="small dim">{labels[i]}</span><input class="input" type="time" required bind:value={() => (Number.isNaN(v) ? '' : fieldTime(v, zone)), (time) => (values = values.with(i, typedInstant(time, initial[i] ?? from, zone)))} /></label>
  {/each}
</div>

<style>
  .fields {
    display: flex;
    gap: var(--s8);
    margin-bottom: var(--s8);
  }

  label {
    flex: 1;
    min-width: 0;
  }

  .bar {
    position: relative;
    height: 48px;
    background: linear-gradient(var(--text), var(--text)) 0 21px / 100% 2px no-repeat;
  }

  .block {
    position: absolute;
    top: 8px;
    height: 28px;
    overflow: hidden;
    padding: 4px 12px;
    border-radius: 2px;
    font: 620 12px/20px var(--font);
    white-space: nowrap;
  }

  button {
    position: absolute;
    top: 2px;
    width: 24px;
    height: 40px;
    margin-left: -12px;
    padding: 0;
    border: 0;
    background:
      radial-gradient(circle, var(--sheet) 4.5px, var(--text) 5px 6.5px, transparent 7px),
      linear-gradient(var(--text), var(--text)) 50% 0 / 2px 100% no-repeat;
    cursor: ew-resize;
    touch-action: none;
  }
</style>
