<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import ChevronsLeft from '@lucide/svelte/icons/chevrons-left'
  import ChevronsRight from '@lucide/svelte/icons/chevrons-right'
  import { untrack } from 'svelte'
  import { type DayNumber, fullDay, monthYear, today, weekdayLetters } from '../words/format'
  import { type Life, yearOf } from '../logic/life'
  import { locale } from '../words/locale'
  import { weekColumn } from '../logic/ribbon'
  import { w } from '../words'

  interface Props {
    life: Life | null | undefined
    day: DayNumber
    /** Whether a day can be chosen. */
    has?: (day: DayNumber) => boolean
    onpick: (day: DayNumber) => void
  }
  /** A month in which each day has the colour of its night. */
  let { life, day, has = (d) => !!life?.has(d), onpick }: Props = $props()

  const DAY = 86_400_000
  let month = $state(untrack(() => new Date(day * DAY).getUTCMonth() + 12 * yearOf(day)))
  const first = $derived(Date.UTC(Math.floor(month / 12), month % 12, 1) / DAY)
  const length = $derived(new Date(Date.UTC(Math.floor(month / 12), (month % 12) + 1, 0)).getUTCDate())
  const hue = (d: DayNumber) => life?.towns[life.night(d)]?.hue

  const STEPS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -7, ArrowDown: 7 }
  function key(e: KeyboardEvent) {
    const step = STEPS[e.key]
    const now = Number((e.target as HTMLElement).dataset['day'])
    if (!step || !now) return
    e.preventDefault()
    const next = now + step
    month = new Date(next * DAY).getUTCMonth() + 12 * yearOf(next)
    queueMicrotask(() => document.querySelector<HTMLElement>(`.calendar [data-day='${next}']`)?.focus())
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="calendar num" onkeydown={key}>
  <p>
    <button class="button plain icon" aria-label={w.periods.previousYear} title={w.periods.previousYear} onclick={() => (month -= 12)}><ChevronsLeft size={20} /></button>
    <button class="button plain icon" aria-label={w.calendar.before} onclick={() => month--}><ChevronLeft size={20} /></button>
    <b aria-live="polite">{monthYear(first)}</b>
    <button class="button plain icon" aria-label={w.calendar.next} onclick={() => month++}><ChevronRight size={20} /></button>
    <button class="button plain icon" aria-label={w.periods.nextYear} title={w.periods.nextYear} onclick={() => (month += 12)}><ChevronsRight size={20} /></button>
  </p>
  {#each weekdayLetters() as letter, i (i)}<span class="small dim">{letter}</span>{/each}
  {#each { length: weekColumn(first, locale.firstWeekday) }, i}<span data-i={i}></span>{/each}
  {#each { length }, i}
    {const d = $derived(first + i)}
    <button class={['day', { on: d === day }]} disabled={!has(d)} data-day={d} aria-label={fullDay(d)} aria-current={d === day ? 'date' : undefined}
      style:--c={hue(d) === undefined ? 'transparent' : `var(--town${hue(d)})`} onclick={() => onpick(d)}>{i + 1}</button>
  {/each}
  {#if has(today())}<button class="button today" onclick={() => onpick(today())}>{w.periods.today}</button>{/if}
</div>

<style>
  .calendar {
    display: grid;
    grid-template-columns: repeat(7, 42px);
    text-align: center;
  }

  p {
    display: flex;
    grid-column: 1 / -1;
    align-items: center;
    justify-content: space-between;
  }

  p button {
    flex: none;
    width: 36px;
  }

  .today {
    grid-column: 1 / -1;
    justify-content: center;
    margin-top: var(--s8);
  }

  .day {
    height: 36px;
    padding: 0;
    border: 0;
    background: none;
    box-shadow: inset 0 -3px var(--c);
    cursor: pointer;
  }

  .day:hover {
    background: var(--press);
  }

  .day:disabled {
    color: var(--edge);
    cursor: default;
  }

  .on {
    border-radius: var(--r);
    background: var(--text);
    box-shadow: none;
    color: var(--ground);
    font-weight: 620;
  }
</style>
