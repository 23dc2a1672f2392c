<script lang="ts">
  import { dayMonth, isoOf, today } from '../words/format'
  import { sameDate, UNKNOWN, yearOf } from '../logic/life'
  import { Memories } from '../memories/memories.svelte'
  import MemoryCard from '../memories/MemoryCard.svelte'
  import TripRow from '../parts/TripRow.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  const FEW = 4

  const life = $derived(lake.history)
  const now = today()
  const memories = new Memories()
  /** The same date in the years that have no memory, by the town of its night. */
  const ordinary = $derived.by(() => {
    const days = life ? sameDate(life, now).flatMap(({ day }) => (day !== undefined && day < now && life.night(day) !== UNKNOWN ? [day] : [])) : []
    const rest = days.filter((day) => !memories.all?.some((memory) => memory.day === day)).reverse()
    return [...new Set(rest.map((day) => life?.night(day)))].map((town) => ({ town: life?.towns[town ?? UNKNOWN], days: rest.filter((day) => life?.night(day) === town) }))
  })
</script>

<div class="page" data-idle={!!memories.all}>
  <h1>{w.pages.memories}</h1>
  {#if memories.all && (life || memories.all.length)}
    <h2>{w.memories.otherYears(dayMonth(now))}</h2>
    {#each memories.all as memory (memory.day)}<div class="memory"><MemoryCard {memory} /></div>{/each}
    <ul class="rows" data-testid="ordinary-days">
      {#each ordinary as { town, days } (town)}
        <li><i class="dot" style:--c="var(--town{town?.hue})"></i><b>{town?.name || w.atSea}</b>{#each days as day (day)}<a class="num link" href={href('day', isoOf(day))}>{yearOf(day)}</a>{/each}</li>
      {/each}
    </ul>
    {#if !memories.all.length && !ordinary.length}<p class="dim">{w.memories.none}</p>{/if}
  {/if}
  {#if life && memories.all}
    {#if life.trips.length}
      <h2>{w.memories.trips}<a class="link" href="#/trips">{w.memories.all(life.trips.length)}</a></h2>
      <ol class="rows">
        {#each life.trips.slice(-FEW).reverse() as trip (trip)}<li><a class="trip" href={href('trip', isoOf(trip.from))}><TripRow {life} {trip} /></a></li>{/each}
      </ol>
    {:else if life.hasTimeline}
      <h2>{w.memories.trips}<a class="link" href="#/trips">{w.trip.all}</a></h2>
    {/if}
    <h2>{w.memories.years}</h2>
    <p class="years num">{#each life.years.toReversed() as year (year)}<a href={href('years', year)}>{year}</a>{/each}</p>
    {#if life.hasTimeline}<h2>{w.memories.places}<a class="link" href="#/places">{w.place.all}</a></h2>{/if}
  {:else if life === null && lake.isEmpty}
    <p class="empty">{w.start.text} <a class="link" href="#/add">{w.bar.addData}</a></p>
  {/if}
</div>

<style>
  h2 {
    display: flex;
    justify-content: space-between;
    margin: var(--s24) 0 var(--s8);
  }

  .memory {
    margin: var(--s16) 0 var(--s24);
  }

  ul li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s12);
    padding: 10px 0;
  }

  .trip {
    display: block;
    padding: var(--s8) 0;
  }

  .empty {
    margin-top: var(--s24);
  }

  .years {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8) var(--s24);
    font-weight: 560;
  }
</style>
