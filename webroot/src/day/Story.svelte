<script lang="ts">
  import Navigation from '@lucide/svelte/icons/navigation'
  import Smartphone from '@lucide/svelte/icons/smartphone'
  import Watch from '@lucide/svelte/icons/watch'
  import type { Entry } from '../api/types'
  import { type DeviceKind, type Teller, tellerOf } from '../logic/devices'
  import { entriesOf } from '../logic/entries'
  import { clock, distanceText, spanText } from '../words/format'
  import { isKnown, metresOf, overhang, type Part } from '../logic/story'
  import { modeName } from '../logic/titles'
  import { offsetOf } from '../logic/zones'
  import { w } from '../words'
  import Entries from './Entries.svelte'

  interface Props {
    parts: Part[]
    /** Town where one lived: stays there are calm. */
    home: string | undefined
    moment: number | undefined
    /** The row whose actions are open. */
    open?: Part | undefined
    onpoint: (part: Part) => void
    onopen: (part: Part, row: HTMLElement) => void
    /** The devices that told the day, the main one first. Parts that one of another kind told carry its sign. */
    tellers: Teller[]
    entries: Entry[]
    /** The entry that is open. */
    entry: Entry | undefined
    onentry: (entry: Entry, zone: string, row: HTMLElement) => void
  }
  /** What happened on a day, row by row. */
  let { parts, home, moment, open, onpoint, onopen, tellers, entries, entry, onentry }: Props = $props()

  const SIGNS: Record<DeviceKind, typeof Watch> = { phone: Smartphone, watch: Watch, gps: Navigation }
  const others = $derived(tellers.filter((t) => t.kind !== tellers[0]?.kind))
  const during = $derived(entriesOf(parts, entries))

  /** Hours by which the clocks differ after a row, or 0. */
  function change(i: number): number {
    const [part, next] = [parts[i], parts[i + 1]]
    if (!part || !isKnown(next) || next.zone === part.zone) return 0
    return (offsetOf(next.from, next.zone) - offsetOf(next.from, part.zone)) / 60
  }
  /** Ways are told as a whole, also when they go on after midnight. */
  const lengthOf = (p: Part): number => (p.kind === 'move' ? Date.parse(p.move.end) - Date.parse(p.move.start) : p.to - p.from)
  const town = (p: Part | undefined): string => (p?.kind === 'stay' ? p.stay.town : p?.kind === 'move' ? (p.move.from?.town ?? '') : '')
  /** A move has a time of its own where no stay or move before it gives one. */
  const hasClock = (p: Part, i: number): boolean => p.kind !== 'move' || (!isKnown(parts[i - 1]) && !overhang(p).before)

  /** What the rows around a move do not say: where it meets a gap, and how much of it belongs to this day. */
  function remarks(p: Part & { kind: 'move' }, i: number): string[] {
    const { before, after } = overhang(p)
    const from = !before && !isKnown(parts[i - 1]) ? p.move.from?.name : undefined
    const to = !after && !isKnown(parts[i + 1]) ? p.move.to?.name : undefined
    return [
      ...(from || to ? [w.day.ends(from && w.placeName(from), to && w.placeName(to))] : []),
      ...(before || after ? [w.day.overMidnight(before, after, metresOf([p]))] : []),
    ]
  }
</script>

{#snippet sign(p: Part)}
  {const teller = $derived(tellerOf(p, others))}
  {#if teller}
    {const Sign = $derived(SIGNS[teller.kind])}
    <span class="sign" title={w.day.toldBy(teller.name)}><Sign size={16} strokeWidth={1.75} aria-hidden="true" /><span class="visually-hidden">, {w.day.toldBy(teller.name)}</span></span>
  {/if}
{/snippet}

<ol aria-label={w.day.story} data-testid="story">
  {#each parts as p, i (p.from)}
    {const now = $derived(moment !== undefined && moment >= p.from && moment < p.to)}
    {#if p.kind !== 'ahead'}
      <li class={[`${p.kind === 'gap' && p.metres ? 'move' : p.kind} ${p.kind === 'move' ? p.move.mode : ''}`, { calm: p.kind === 'stay' && p.stay.town === home, now, open: open?.kind === p.kind && open.from === p.from }]}
        style:--c={p.kind === 'stay' ? `var(--town${p.stay.hue})` : undefined} style:--h={p.kind === 'stay' ? `var(--home${p.stay.hue})` : undefined}>
        <button onclick={(e) => onopen(p, e.currentTarget)} onpointerenter={() => onpoint(p)} onfocus={() => onpoint(p)} aria-haspopup={p.kind === 'gap' ? undefined : 'menu'} title={p.kind === 'gap' ? w.edit.add.title : undefined} disabled={p.kind === 'gap' && !!p.metres}>
          <time>{hasClock(p, i) ? clock(p.from, p.zone) : ''}</time><i aria-hidden="true"></i>
          {#if p.kind === 'stay'}<strong>{p.stay.place.name}{@render sign(p)}</strong>
          {:else if p.kind === 'move'}<span>{modeName(p.move)}, {distanceText(p.move.distance_m)}{@render sign(p)}{#each remarks(p, i) as remark (remark)}<small class="small">{remark}</small>{/each}</span>
          {:else if p.metres}<span>{w.day.onTheWay}, {distanceText(p.metres)}</span>
          {:else}<span>{w.day.gap(isKnown(parts[i + 1]) ? clock(p.to, p.zone) : undefined)}</span>{/if}
          <span class="long num">{spanText(lengthOf(p))}</span>
        </button>
        {#if during[i]?.length}<Entries entries={during[i]} day={during} since={parts[0]?.from} isWay={p.kind === 'move'} zone={p.zone} open={entry} onopen={(e, row) => onentry(e, p.zone, row)} />{/if}
      </li>
      {#if change(i)}
        <li class="{p.kind === 'gap' ? 'gap' : 'move'} {p.kind === 'move' ? p.move.mode : ''}"><p><time></time><i aria-hidden="true"></i><span>{w.day.zone(town(parts[i + 1]), change(i))}</span></p></li>
      {/if}
    {/if}
  {/each}
</ol>

<style>
  li {
    position: relative;
  }

  li > button,
  p {
    display: grid;
    grid-template-columns: var(--clock) 40px 1fr auto;
    width: calc(100% + 16px);
    margin: 0 -8px;
    padding: 2px 8px;
    border: 0;
    border-radius: var(--r);
    background: none;
    text-align: start;
    cursor: pointer;
  }

  li > button:disabled {
    cursor: default;
  }

  .stay > button {
    padding: 6px 8px;
  }

  li.open > button,
  li > button:hover:enabled {
    background: var(--press);
  }

  time,
  .long,
  .move,
  .gap {
    color: var(--dim);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }

  .move span,
  .gap span {
    white-space: normal;
  }

  small {
    display: block;
  }

  .sign {
    margin-inline-start: 6px;
    color: var(--dim);
    vertical-align: -2px;
  }

  .now,
  .now time {
    color: var(--text);
  }

  li::before {
    content: '';
    position: absolute;
    z-index: 1;
    inset-inline-start: calc(var(--clock) + 12px);
    top: 0;
    bottom: 0;
    width: 12px;
    pointer-events: none;
  }

  .stay::before {
    top: 4px;
    bottom: 4px;
    border-radius: 2px;
    background: var(--c);
  }

  .stay.calm::before {
    background: linear-gradient(90deg, var(--c) 2px, var(--h) 2px);
  }

  .gap::before {
    background: repeating-linear-gradient(135deg, var(--gap) 0 1px, transparent 1px 4px);
  }

  .move::before {
    inset-inline-start: calc(var(--clock) + 17px);
    width: 2px;
    background: var(--text);
  }

  .train::before {
    background: repeating-linear-gradient(var(--text) 0 6px, transparent 6px 9px);
  }

  .walk::before {
    background: repeating-linear-gradient(var(--text) 0 2px, transparent 2px 5px);
  }

  .run::before {
    inset-inline-start: calc(var(--clock) + 16px);
    width: 4px;
    background: radial-gradient(circle at 2px 3px, var(--text) 1.75px, transparent 2px) 0 0 / 4px 6px;
  }

  .car::before {
    inset-inline-start: calc(var(--clock) + 15.5px);
    width: 5px;
    border: solid var(--text);
    border-width: 0 1.5px;
    background: none;
  }

  .bus::before {
    inset-inline-start: calc(var(--clock) + 15px);
    width: 6px;
    background:
      radial-gradient(circle at 3px 7px, var(--text) 2.75px, transparent 3px) 0 0 / 6px 14px,
      linear-gradient(var(--text), var(--text)) 50% 0 / 1.5px 100% no-repeat;
  }

  .ferry::before {
    width: 1.5px;
    background: repeating-linear-gradient(var(--text) 0 8px, transparent 8px 13px);
  }

  .plane::before {
    background: repeating-linear-gradient(var(--text) 0 1.5px, transparent 1.5px 5px);
  }
</style>
