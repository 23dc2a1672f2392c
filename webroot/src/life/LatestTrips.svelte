<script lang="ts">
  import { isoOf } from '../words/format'
  import type { Life, Trip } from '../logic/life'
  import TripRow from '../parts/TripRow.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  /** The latest trips of a life or of a period. */
  let { life, trips, isPeriod }: { life: Life; trips: Trip[]; isPeriod: boolean } = $props()
  const shown = $derived(trips.slice(-4).reverse())
</script>

<section class="card" aria-labelledby="latest">
  <h2 id="latest">{isPeriod ? w.life.tripsInPeriod(trips.length) : w.life.latestTrips}</h2>
  <ol>{#each shown as trip (trip)}<li><a href={href('trip', isoOf(trip.from))}><TripRow {life} {trip} /></a></li>{/each}</ol>
  {#if trips.length > shown.length}<a class="link" href="#/trips">{w.life.allTrips(trips.length)}</a>{/if}
</section>

<style>
  section {
    padding: var(--s12) var(--s8);
  }

  h2,
  .link {
    padding: 0 var(--s8);
  }

  .link {
    display: block;
    margin-top: var(--s8);
  }

  li a {
    display: block;
    padding: 6px var(--s8);
    border-radius: var(--r);
  }

  li a:hover {
    background: var(--press);
  }

  @media (max-height: 840px) {
    li:nth-child(n + 3) {
      display: none;
    }
  }
</style>
