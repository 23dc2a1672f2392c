<script lang="ts">
  import type { Entry } from '../api/types'
  import { workouts } from '../api/vitals'
  import { clock, dayOf, distanceText, hereOn, shortDayAndYear, spanText } from '../logic/format'
  import { formatRoute } from '../logic/url'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import type { Shown } from './period'

  /** The workouts of a period, newest first, a page at a time. Create it again for another period. */
  let { shown, zone }: { shown: Shown; zone: string } = $props()

  /** Time zones differ by up to 26 hours, so a wider period is requested and then filtered by local date. */
  const MARGIN_DAYS = 2
  let all = $state.raw<Entry[] | undefined>()
  let next = $state<string | undefined>()
  let busy = $state(false)

  const dateOf = (e: Entry) => new Date(e.start).toLocaleDateString('sv', { timeZone: e.zone ?? zone })
  const facts = (e: Entry) => [e.end && spanText(e.end - e.start), e.distanceMeters && distanceText(e.distanceMeters), e.energyKcal && w.entries.kcal(e.energyKcal)].filter(Boolean).join(', ')

  async function load(after?: string) {
    busy = true
    try {
      const page = await workouts({ from: hereOn(dayOf(shown.from) - MARGIN_DAYS).start, to: hereOn(dayOf(shown.to) + MARGIN_DAYS).start, zone, after })
      all = [...(after ? (all ?? []) : []), ...page.workouts.filter((e) => dateOf(e) >= shown.from && dateOf(e) < shown.to)]
      next = page.next
    } catch (e) {
      lake.report(e, () => void load(after))
    }
    busy = false
  }
  $effect(() => void load())
</script>

<section data-testid="workouts" aria-busy={busy}>
  <h2>{w.entries.names.workout}</h2>
  <ol class="rows">
    {#each all ?? [] as e (e.id)}
      <li>
        <a href={formatRoute({ page: 'day', id: dateOf(e), entry: e.id })}>
          <span><b>{e.title || w.entries.untitled.workout}</b> <span class="dim small num">{shortDayAndYear(dayOf(dateOf(e)))}, {clock(e.start, e.zone ?? zone)}</span></span>
          <span class="dim num">{facts(e)}</span>
        </a>
      </li>
    {/each}
  </ol>
  {#if next}<button class="button" onclick={() => busy || load(next)}>{w.vitals.moreWorkouts}</button>
  {:else if all?.length === 0}<p class="dim">{w.vitals.noWorkouts}</p>{/if}
</section>

<style>
  a {
    display: grid;
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  a:hover {
    background: var(--press);
  }

  a > :first-child {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--s8);
  }

  .small {
    flex: none;
  }

  button {
    margin-top: var(--s8);
  }
</style>
