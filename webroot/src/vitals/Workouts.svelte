<script lang="ts">
  import { type ListedWorkout, workouts } from '../api/vitals'
  import { clock, dayOf, hereOn, shortDayAndYear } from '../words/format'
  import { formatRoute } from '../logic/url'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { briefText, totalsText } from './pace'
  import type { Shown } from './period'

  /** The workouts of a period, newest first, a page at a time. Create it again for another period. */
  let { shown, zone }: { shown: Shown; zone: string } = $props()

  /** Time zones differ by up to 26 hours, so a wider period is requested and then filtered by local date. */
  const MARGIN_DAYS = 2
  const STEP = 20
  let listed = $state(STEP)
  let all = $state.raw<ListedWorkout[] | undefined>()
  let next = $state<string | undefined>()
  let busy = $state(false)

  const dateOf = (e: ListedWorkout) => new Date(e.start).toLocaleDateString('sv', { timeZone: e.zone ?? zone })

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

  function showMore() {
    listed += STEP
    if (next && !busy && listed > (all?.length ?? 0)) void load(next)
  }
</script>

<div data-testid="workouts" aria-busy={busy}>
  {#if all?.length && !next}<p class="dim num" data-testid="totals">{totalsText(all)}</p>{/if}
  <ol class="rows">
    {#each all?.slice(0, listed) ?? [] as e (e.id)}
      <li>
        <a href={formatRoute({ page: 'vitals', id: e.id })}>
          <span><b>{e.title || w.entries.untitled.workout}</b> <span class="dim small num">{shortDayAndYear(dayOf(dateOf(e)))}, {clock(e.start, e.zone ?? zone)}</span></span>
          <span class="dim num">{briefText(e)}</span>
        </a>
      </li>
    {/each}
  </ol>
  {#if next || listed < (all?.length ?? 0)}<button class="button" onclick={showMore}>{w.vitals.moreWorkouts}</button>
  {:else if all?.length === 0}<p class="dim">{w.vitals.noWorkouts}</p>{/if}
</div>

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
