<script lang="ts">
  import { dayMonth, isoOf, today } from '../words/format'
  import { sameDate, UNKNOWN } from '../logic/life'
  import TripRow from '../parts/TripRow.svelte'
  import OnThisDay from '../photos/OnThisDay.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  const FEW = 4

  const life = $derived(lake.history)
  const now = today()
  const others = $derived(
    life ? sameDate(life, now).flatMap(({ year, day }) => (day === undefined || day === now || life.night(day) === UNKNOWN ? [] : [{ year, day, town: life.towns[life.night(day)] }])).reverse() : [],
  )
</script>

<div class="page" data-idle={life !== undefined}>
  <h1>{w.pages.memories}</h1>
  {#if life}
    <h2>{w.memories.otherYears(dayMonth(now))}</h2>
    <ol class="rows">
      {#each others as o (o.year)}
        <li><a href={href('day', isoOf(o.day))}><span class="num dim">{o.year}</span><i class="dot" style:--c="var(--town{o.town?.hue})"></i><b>{o.town?.name || w.atSea}</b></a></li>
      {:else}<li class="dim">{w.memories.none}</li>{/each}
    </ol>
    <OnThisDay />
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
  {:else if life === null && !lake.isEmpty}
    <OnThisDay />
  {:else if life === null}
    <p class="empty">{w.start.text} <a class="link" href="#/add">{w.bar.addData}</a></p>
  {/if}
</div>

<style>
  h2 {
    display: flex;
    justify-content: space-between;
    margin: var(--s24) 0 var(--s8);
  }

  li a:not(.trip) {
    display: flex;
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
