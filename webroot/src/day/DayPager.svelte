<script lang="ts">
  import CalendarIcon from '@lucide/svelte/icons/calendar'
  import { KnownDays } from '../life/days.svelte'
  import { neighbours } from '../life/known-days'
  import { type DayNumber, isoOf, longDay, today, weekdayName } from '../words/format'
  import { isTyping } from '../logic/keys'
  import Calendar from '../parts/Calendar.svelte'
  import Pager from '../parts/Pager.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  interface Props {
    day: DayNumber
    /** Whether the arrow keys change the day. */
    hasKeys: boolean
    onopen: (day: DayNumber) => void
  }
  /** The date, with the previous day, the next day and a calendar. Without any points, days without data are skipped, except today. */
  let { day, hasKeys, onopen }: Props = $props()

  let calendarOpen = $state(false)
  const life = $derived(lake.life)
  const skipsDays = $derived(life === null && lake.summary?.fixes === 0)
  const known = new KnownDays(() => skipsDays)
  const days = $derived(skipsDays ? known.all : undefined)
  const withData = $derived(days && new Set(days.map((d) => d.day)))
  const has = (d: DayNumber) => d === today() || (withData?.has(d) ?? (!life || (d <= Math.max(day, life.last, today()) && (d >= life.first || day < life.first))))
  const [before, next] = $derived(days ? neighbours([...days, { day: today() }], day) : [day - 1, day + 1].map((d) => (has(d) ? d : undefined)))
  const linkTo = (to: DayNumber | undefined) => (to === undefined ? undefined : href('day', isoOf(to)))

  function onkeydown(e: KeyboardEvent) {
    if (!hasKeys || isTyping(e.target) || e.ctrlKey || e.metaKey || e.altKey || (e.target as HTMLElement).closest('[role=application], .maplibregl-canvas, .calendar, .grip')) return
    if (document.querySelector('dialog[open]')) return
    const to = { ArrowLeft: before, ArrowRight: next }[e.key]
    if (to === undefined) return
    e.preventDefault()
    onopen(to)
  }
</script>

<svelte:window {onkeydown} />

<p class="above">
  <span><b>{weekdayName(day)}</b> {longDay(day)}</span>
  <Pager before={w.day.before} next={w.day.next} beforeHref={linkTo(before)} nextHref={linkTo(next)}>
    <button class="button plain icon" aria-label={w.day.pick} title={w.day.pick} aria-expanded={calendarOpen} onclick={() => (calendarOpen = !calendarOpen)}><CalendarIcon size={20} strokeWidth={1.75} /></button>
  </Pager>
</p>
{#if calendarOpen}
  <div class="card pick"><Calendar {life} {has} {day} onpick={(d) => { calendarOpen = false; onopen(d) }} /></div>
{/if}

<style>
  .pick {
    position: absolute;
    z-index: 3;
    inset-inline-end: var(--s24);
    padding: var(--s12) var(--s16) var(--s16);
  }
</style>
