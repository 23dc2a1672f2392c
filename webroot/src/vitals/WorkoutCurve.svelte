<script lang="ts">
  import uPlot from 'uplot'
  import type { Curve } from '../api/vitals'
  import { look } from '../state/look.svelte'
  import { stopwatch } from './pace'
  import { axisStyle, padded } from './plot'

  interface Props {
    name: string
    curve: Curve
    from: number
    to: number
    /** The name of its colour. */
    hue: string
    /** A value with its unit. */
    text: (value: number) => string
    /** A value on the axis. */
    tick: (value: number) => string
    /** The least difference that fills the height, so that an even curve looks even. */
    room: number
    /** Whether lower values are drawn higher, as for pace. */
    isInverted?: boolean
    /** The time that is pointed at, here or in another chart. */
    moment: number | undefined
  }
  /** A measurement along a workout, over the time since its start. */
  let { name, curve, from, to, hue, text, tick, room, isInverted = false, moment = $bindable() }: Props = $props()

  const TICK_SECONDS = [10, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 86_400, 259_200]
  let width = $state(0)
  let height = $state(0)

  const values = $derived(curve.map(([, value]) => value))
  const [least, most] = $derived([Math.min(...values), Math.max(...values)])
  const range = $derived(tick(least) === tick(most) ? text(most) : `${tick(least)} – ${text(most)}`)
  const pointed = $derived(moment === undefined ? undefined : (curve.find(([time]) => time >= (moment ?? 0)) ?? curve.at(-1)))

  function draw(target: HTMLElement) {
    void look.theme
    if (!width || !height) return
    const colour = (token: string) => getComputedStyle(target).getPropertyValue(token).trim()
    const spare = Math.max(0, room - (most - least)) / 2
    // A null after a long silence breaks the line.
    const silence = Math.max(120_000, (10 * (to - from)) / curve.length)
    const rows = curve.flatMap(([time, value], i): [number, number | null][] => (time - (curve[i - 1]?.[0] ?? time) > silence ? [[time - 1, null], [time, value]] : [[time, value]]))
    const plot = new uPlot(
      {
        width,
        height,
        padding: [8, 16, 0, 0],
        legend: { show: false },
        cursor: { y: false, sync: { key: 'workout', scales: ['x', null] }, drag: { x: false, y: false } },
        scales: { x: { time: false, range: [0, (to - from) / 1000] }, y: { dir: isInverted ? -1 : 1, range: padded(least - spare, most + spare) } },
        axes: [
          { ...axisStyle(target), size: 28, space: 72, incrs: TICK_SECONDS, grid: { show: false }, values: (_, at) => at.map(stopwatch) },
          { ...axisStyle(target), size: 48, space: 28, ...(isInverted && { incrs: TICK_SECONDS }), grid: { stroke: colour('--line'), width: 1 }, values: (_, at) => at.map(tick) },
        ],
        series: [{}, { stroke: colour(hue), width: 2, points: { show: false } }],
        hooks: { setCursor: [({ cursor: { left = -1 }, posToVal }) => (moment = left < 0 ? undefined : from + posToVal(left, 'x') * 1000)] },
      },
      [rows.map(([time]) => (time - from) / 1000), rows.map(([, value]) => value)],
      target,
    )
    return () => plot.destroy()
  }
</script>

<figure data-testid="curve">
  <figcaption><b>{name}</b> <span class="dim num">{pointed ? text(pointed[1]) : range}</span></figcaption>
  <div class="plot" role="img" aria-label="{name}: {range}" bind:clientWidth={width} bind:clientHeight={height}><div {@attach draw}></div></div>
</figure>

<style>
  figure {
    display: grid;
    grid-template: auto minmax(140px, 1fr) / minmax(0, 1fr);
  }

  .plot {
    position: relative;
    overflow: hidden;
  }

  .plot > div {
    position: absolute;
  }
</style>
