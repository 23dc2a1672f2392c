<script lang="ts">
  import { onMount } from 'svelte'
  import * as api from '../api/geofences'
  import { errorText } from '../api/http'
  import { clock, hereOn, isoOf, longDay, shortDayAndYear, spanText, today } from '../words/format'
  import { dayAt } from '../logic/live'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import VisitChart from './VisitChart.svelte'

  /** The visits to a geofence. The server computes them from the whole history, so they are loaded once and not polled. */
  let { id }: { id: string } = $props()
  const s = w.geofences.history
  const PAGE = 20
  /** Several pages come with each request. */
  const BATCH = 10 * PAGE
  const stop = new AbortController()
  let history = $state.raw<api.History | undefined>()
  let page = $state(0)
  /** The number of the first visit in `history`. */
  let offset = $state(0)
  let problem = $state('')
  let isLoading = $state(false)
  let wanted = 0

  async function show(next: number) {
    if (isLoading) return
    const from = Math.floor((next * PAGE) / BATCH) * BATCH
    wanted = next
    problem = ''
    isLoading = true
    try {
      if (!history || from !== offset) history = await api.history(id, hereOn(today()).zone, from, BATCH, stop.signal)
      offset = from
      page = next
    } catch (e) {
      problem = errorText(e)
    }
    isLoading = false
  }

  onMount(() => {
    void show(0)
    return () => stop.abort()
  })

  const visits = $derived(history?.visits.slice(page * PAGE - offset, (page + 1) * PAGE - offset) ?? [])
  const dateOf = (time: string) => longDay(today(Date.parse(time)))
</script>

<section aria-label={s.title} aria-busy={isLoading} data-testid="history">
  <h2>{s.title}</h2>
  {#if history?.first && history.last}
    <p class="lead">{s.summary(history.count, spanText(history.seconds * 1000))}</p>
    <p class="dim">{s.firstAndLast(dateOf(history.first), dateOf(history.last))}</p>
    <VisitChart months={history.months} />
    <h2>{s.visits}</h2>
    <ol class="rows">
      {#each visits as v (v.start)}
        {const day = $derived(dayAt({ time: v.start, timeZone: v.timeZone }))}
        <li>
          <a class="num" href={href('day', isoOf(day))} data-testid="visit">
            <span>{shortDayAndYear(day)} <span class="dim">{clock(v.start, v.timeZone)}</span></span>
            <span>{v.ongoing ? s.ongoing(spanText(v.seconds * 1000)) : spanText(v.seconds * 1000)}</span>
          </a>
        </li>
      {/each}
    </ol>
    {#if history.count > PAGE}
      <p class="pages">
        <button class="button" disabled={!page} onclick={() => show(page - 1)}>{s.newer}</button>
        <span class="small dim num" role="status">{isLoading ? w.entries.loading : s.range(page * PAGE + 1, page * PAGE + visits.length, history.count)}</span>
        <button class="button" disabled={(page + 1) * PAGE >= history.count} onclick={() => show(page + 1)}>{s.older}</button>
      </p>
    {/if}
  {:else if history}
    <p class="dim">{s.none}</p>
  {:else if !problem}
    <p class="dim" role="status">{s.computing}</p>
    <div class="skeleton"></div>
  {/if}
  {#if problem}<p role="alert">{problem} <button class="link" onclick={() => show(wanted)}>{w.tryAgain}</button></p>{/if}
</section>

<style>
  h2 {
    margin: var(--s24) 0 var(--s4);
  }

  a,
  .pages {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s8);
    padding-block: var(--s8);
  }

  a:hover {
    background: var(--press);
  }

  .skeleton {
    height: 96px;
    margin-top: var(--s8);
  }
</style>
