<script lang="ts">
  import { clock } from '../words/format'
  import { locale } from '../words/locale'
  import { box } from '../logic/ribbon'
  import type { Part } from '../logic/story'
  import { offsetOf } from '../logic/zones'
  import { MODE_LINES } from '../map/modes'

  interface Props {
    parts: Part[]
    width: number
    /** Town where one lived: stays there are calm. */
    home: string | undefined
    /** The moment that is pointed at, UTC milliseconds. */
    moment?: number | undefined
    /** Whether the hours are written below. */
    ticks?: boolean
  }
  /** The hours of a day as a part of an SVG: stays as blocks, ways as lines, what nobody knows hatched. 48 px high, with hours 66. */
  let { parts, width, home, moment, ticks = true }: Props = $props()

  const MIDDLE = 24
  const HIGH = 28
  const LOW = 20
  const HOUR = 3_600_000

  const start = $derived(parts[0]?.from ?? 0)
  const end = $derived(parts.at(-1)?.to ?? 1)
  const x = (t: number) => ((t - start) / (end - start)) * width

  const pen = document.createElement('canvas').getContext('2d')
  function fits(text: string, room: number): boolean {
    if (!pen) return false
    pen.font = "620 12px 'Inter Variable'"
    return pen.measureText(text).width + 14 < room
  }

  const marks = $derived.by(() => {
    const every = (width < 700 ? 6 : 3) * HOUR
    const out: { x: number; text: string; anchor: string }[] = []
    const pastTheHour = parts[0] ? (start + offsetOf(start, parts[0].zone) * 60_000) % HOUR : 0
    for (let t = start - pastTheHour; t < end - HOUR; t += every) {
      const part = parts.find((p) => t >= p.from && t < p.to)
      const isFlying = part?.kind === 'move' && part.move.mode === 'plane'
      const near = moment !== undefined && Math.abs(x(t) - x(moment)) < 52
      if (part && !isFlying && !near) out.push({ x: x(t), text: hour(t, part.zone), anchor: t === start ? 'start' : 'middle' })
    }
    const last = parts.at(-1)
    if (last && (moment === undefined || x(end) - x(moment) > 52)) out.push({ x: width, text: midnight(last), anchor: 'end' })
    return out
  })
  const hour = (t: number, zone: string) => (locale.hour12 ? clock(t, zone).replace(':00', '') : clock(t, zone))
  /** The end of a day is 24:00, and no other day's 00:00. */
  const midnight = (last: Part) => hour(end, last.zone).replace(/^00:/, '24:')
  const nowZone = $derived(moment === undefined ? undefined : parts.findLast((p) => moment >= p.from)?.zone)
</script>

{#each parts as p (p.from)}
  {const [left, wide] = $derived([x(p.from), Math.max(0.5, x(p.to) - x(p.from) - 1)])}
  {#if p.kind === 'stay'}
    {const calm = $derived(p.stay.town === home)}
    {const high = $derived(calm ? LOW : HIGH)}
    <path d={box(left, MIDDLE - high / 2, wide, high, calm ? 0 : 2)} fill="var(--{calm ? 'home' : 'town'}{p.stay.hue})" />
    {#if calm}<path d={box(left, MIDDLE + high / 2 - 1.5, wide, 1.5)} fill="var(--town{p.stay.hue})" />{/if}
    {#if fits(p.stay.place.name, wide)}<text class="name" x={left + 6} y={MIDDLE + 4.3} style:fill={calm ? 'var(--text)' : `var(--on-town${p.stay.hue})`}>{p.stay.place.name}</text>{/if}
  {:else if p.kind === 'move' || (p.kind === 'gap' && p.metres)}
    {const dash = $derived(p.kind === 'move' ? MODE_LINES[p.move.mode].dash : undefined)}
    <path d="M{left} {MIDDLE}h{wide}" stroke="var(--text)" stroke-width="2" stroke-dasharray={dash?.map((d) => Math.max(1.5, d * 2.2)).join(' ')} />
  {:else if p.kind === 'gap'}
    <path d={box(left, MIDDLE - LOW / 2, wide, LOW)} fill="url(#hatch)" />
  {:else}
    <path d={box(left, MIDDLE - LOW / 2, wide, LOW)} fill="var(--press)" />
  {/if}
{/each}
{#if ticks}
  {#each marks as m (m.x)}<text class="num" x={m.x} y="60" text-anchor={m.anchor}>{m.text}</text>{/each}
{/if}
{#if moment !== undefined && nowZone !== undefined}
  <path d="M{x(moment)} 3v7M{x(moment)} 38v7" stroke="var(--text)" stroke-width="2" />
  {#if ticks}<text class="num on" x={Math.max(18, Math.min(width - 18, x(moment)))} y="60" text-anchor="middle">{clock(moment, nowZone)}</text>{/if}
{/if}

<style>
  text {
    fill: var(--dim);
    font: var(--t13);
    pointer-events: none;
  }

  .on {
    fill: var(--text);
    font-weight: 620;
  }

  .name {
    font: 620 12px var(--font);
  }
</style>
