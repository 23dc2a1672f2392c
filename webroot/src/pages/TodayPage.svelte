<script lang="ts">
  import RecordLink from '../answers/RecordLink.svelte'
  import type { Answer, RecordRow } from '../api/answers'
  import { fetchCoverage } from '../api/coverage'
  import Checklist from '../checklist/Checklist.svelte'
  import { DayData } from '../day/data.svelte'
  import Notes from '../edit/Notes.svelte'
  import RereadCard from '../imports/RereadCard.svelte'
  import { needsData } from '../logic/coverage'
  import { findNextBooking } from '../logic/spending'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import { Memories } from '../memories/memories.svelte'
  import MemoryCard from '../memories/MemoryCard.svelte'
  import BookingSection from '../periods/BookingSection.svelte'
  import { lake } from '../state/lake.svelte'
  import DaySummary from '../today/DaySummary.svelte'
  import OldSources from '../today/OldSources.svelte'
  import { Upcoming } from '../today/upcoming.svelte'
  import { w } from '../words'
  import { dayMonth, isoOf, today, weekdayName } from '../words/format'

  const s = w.daily
  const SHOWN_ROWS = 5
  const APPOINTMENT_DAYS = 366
  const BIRTHDAY_DAYS = 30
  const MINUTE = 60_000

  /** The page may stay open for days, so it follows the clock. */
  let now = $state(Date.now())
  $effect(() => {
    const timer = setInterval(() => (now = Date.now()), MINUTE)
    return () => clearInterval(timer)
  })
  const day = $derived(today(now))

  /** The day of a note that is being written. It stays in its field when midnight passes. */
  let draftDay = $state<number>()
  const noteDay = $derived(draftDay ?? day)

  const todayData = new DayData(() => day)
  const yesterdayData = new DayData(() => day - 1)
  const appointments = new Upcoming('events', APPOINTMENT_DAYS, () => day)
  const birthdays = new Upcoming('birthdays', BIRTHDAY_DAYS, () => day)
  const memories = new Memories()
  const coverage = new Loaded({ key: () => String(day), load: fetchCoverage })

  const nextAppointments = $derived(appointments.listAfter(now, SHOWN_ROWS))
  const nextBirthdays = $derived(birthdays.listAfter(now, SHOWN_ROWS))
  const localTime = $derived(new Date(now).toLocaleString('sv').replace(' ', 'T'))
  const memory = $derived(memories.all?.[0])
  const oldSources = $derived(coverage.value?.sources.filter(needsData) ?? [])
  const isIdle = $derived(todayData.isComplete && yesterdayData.isComplete && appointments.state.isSettled && birthdays.state.isSettled && coverage.isSettled && !!memories.all)
</script>

<svelte:document onvisibilitychange={() => (now = Date.now())} />

{#snippet records(answer: Answer, rows: RecordRow[])}
  <ol class="rows">{#each rows as row, index (index)}<li><RecordLink {answer} {row} /></li>{/each}</ol>
{/snippet}

<div class="page" data-idle={isIdle}>
  <h1 class="large"><b>{weekdayName(day)}</b>, {dayMonth(day)}</h1>
  <div class="columns">
    <section data-testid="today">
      <h2>{w.pages.today}</h2>
      <DaySummary {day} data={todayData} nothing={s.nothingYet} />
      {#if noteDay !== day}<p class="dim" role="status">{w.drafts.noteFor(`${weekdayName(noteDay)}, ${dayMonth(noteDay)}`)}</p>{/if}
      <Notes anchor={{ subject: 'day', date: isoOf(noteDay) }} subject={isoOf(noteDay)} prompt={s.notePrompt} ondraft={(isChanged) => (draftDay = isChanged ? noteDay : undefined)} />
    </section>

    <div class="beside">
      <RereadCard />
      <Checklist />
      <section data-testid="next-appointments">
        <h2>{s.appointments}{#if lake.summary?.features['event']}<a class="link" href="#/browse/appointments">{s.all}</a>{/if}</h2>
        <LoadState of={appointments.state} />
        {#if appointments.answer && nextAppointments.length}
          {@render records(appointments.answer, nextAppointments)}
        {:else if appointments.state.isSettled && !appointments.state.error}
          <p class="dim">
            {s.noAppointments}
            {#if !coverage.value?.sources.some(({ id, supply }) => id === 'appointments' && supply === 'connection')}<a class="link" href="#/settings/connections">{s.connectCalendar}</a>{/if}
          </p>
        {/if}
      </section>
      <BookingSection heading={w.payments.nextBooking} days={{ from: isoOf(day) }} select={(all) => [findNextBooking(all, localTime)].filter((one) => !!one)} />
      {#if nextBirthdays.length || birthdays.state.error}
        <section data-testid="birthdays">
          <h2>{s.birthdays}</h2>
          <LoadState of={birthdays.state} />
          {#if birthdays.answer}{@render records(birthdays.answer, nextBirthdays)}{/if}
        </section>
      {/if}
      {#if oldSources.length || coverage.error}
        <section data-testid="old-sources">
          <h2>{s.oldData}<a class="link" href="#/sources">{s.allSources}</a></h2>
          <LoadState of={coverage} />
          <OldSources sources={oldSources} />
        </section>
      {/if}
    </div>

    <div>
      <section data-testid="yesterday">
        <h2>{s.yesterday}</h2>
        <DaySummary day={day - 1} data={yesterdayData} nothing={s.nothing} />
        {#if noteDay !== day - 1}<Notes anchor={{ subject: 'day', date: isoOf(day - 1) }} subject={isoOf(day - 1)} />{/if}
      </section>
      {#if memory}
        <section data-testid="best-memory">
          <h2>{s.memory}<a class="link" href="#/memories">{s.moreMemories}</a></h2>
          <MemoryCard {memory} />
        </section>
      {/if}
    </div>
  </div>
</div>

<style>
  .columns {
    grid-template-rows: auto 1fr;
    row-gap: 0;
    max-width: 1200px;
  }

  section {
    margin-bottom: var(--s24);
  }

  h2 {
    display: flex;
    justify-content: space-between;
    gap: var(--s16);
    margin: var(--s8) 0;
  }

  @media (min-width: 901px) {
    .beside {
      grid-area: 1 / 2 / span 2;
    }
  }
</style>
