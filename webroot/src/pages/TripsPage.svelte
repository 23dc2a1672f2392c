<script lang="ts">
  import AddTrip from '../edit/AddTrip.svelte'
  import { journeys, townDiscs } from '../life/scene'
  import { isoOf } from '../words/format'
  import { boundsOf, distance, type LonLat, viewOf } from '../logic/geo'
  import { legs, type Life, type Trip, yearOf } from '../logic/life'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, type Scene } from '../map/scene'
  import Sheet from '../parts/Sheet.svelte'
  import SortBy from '../parts/SortBy.svelte'
  import TripRow from '../parts/TripRow.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'

  const life = $derived(lake.life)
  let sort = $state<'newest' | 'longest' | 'farthest'>('newest')
  let pointed = $state.raw<Trip | undefined>()
  let width = $state(0)
  let height = $state(0)
  let idle = $state(false)

  const at = (l: Life, town: number): LonLat => [l.towns[town]?.lon ?? 0, l.towns[town]?.lat ?? 0]
  const reach = (l: Life, t: Trip): number => Math.max(0, ...t.stops.map((s) => (l.towns[t.start] ? distance(at(l, t.start), at(l, s.town)) : 0)))

  const sorted = $derived.by((): { title: string; trips: Trip[] }[] => {
    if (!life) return []
    if (sort === 'longest') return [{ title: '', trips: life.trips.toSorted((a, b) => b.nights - a.nights || b.from - a.from) }]
    if (sort === 'farthest') return [{ title: '', trips: life.trips.toSorted((a, b) => reach(life, b) - reach(life, a) || b.from - a.from) }]
    const newest = life.trips.toReversed()
    const years = [...new Set(newest.map((t) => yearOf(t.from)))]
    return years.map((year) => ({ title: String(year), trips: newest.filter((t) => yearOf(t.from) === year) }))
  })

  const isPhone = $derived(width <= 700)
  const lines = $derived(life ? journeys(life, life.trips, 1.2) : [])
  const discs = $derived(life ? townDiscs(life, life.all, 0.7) : [])
  const marks = $derived(pointed && life ? { rings: [], lines: journeys(life, [pointed], 1).map((l) => l.path) } : EMPTY_SCENE.marks)
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, lines, discs, marks })
  const start = $derived.by(() => {
    const towns = life ? boundsOf(life.trips.flatMap((t) => legs(t).flatMap(([a, b]) => [at(life, a), at(life, b)]))) : undefined
    return towns ? viewOf(towns, width - (isPhone ? 0 : 456), height, { top: 40, right: isPhone ? 60 : 120, bottom: isPhone ? height * 0.56 : 40, left: 40 }, 7) : { lon: 10, lat: 30, zoom: 1 }
  })
</script>

<div class="with-map" bind:clientWidth={width} bind:clientHeight={height} data-idle={idle}>
  <Sheet label={w.pages.trips}>
    <p class="above">
      <span>{life?.trips.length ? w.trips.since(life.trips.length, yearOf(life.trips[0]?.from ?? 0)) : ''}</span>
      {#if life?.trips.length}<SortBy label={w.trips.sort} bind:value={sort} options={{ newest: w.trips.newest, longest: w.trips.longest, farthest: w.trips.farthest }} />{/if}
    </p>
    <h1>{w.pages.trips}</h1>
    {#if life?.hasTimeline}<AddTrip />{/if}
    {#each sorted as group (group.title)}
      {#if group.title}<h2>{group.title}</h2>{/if}
      <ol class="rows">
        {#each group.trips as trip (trip)}
          <li><a href={href('trip', isoOf(trip.from))} onpointerenter={() => (pointed = trip)} onpointerleave={() => (pointed = undefined)} onfocus={() => (pointed = trip)} onblur={() => (pointed = undefined)} data-testid="trip">{#if life}<TripRow {life} {trip} isInYear={!!group.title} />{/if}</a></li>
        {/each}
      </ol>
    {/each}
    {#if life !== undefined && !life?.trips.length}<p><b>{w.trips.none}</b><br /><span class="dim">{w.trips.noneText}</span></p>{/if}
  </Sheet>
  <div class="map-side">
    {#if width && life !== undefined}
      <MapView {scene} {start} label={w.trips.map} events={{ idle: (is) => (idle = is), picked: (_, disc) => disc && router.navigate({ page: 'places', id: disc }) }} />
    {/if}
  </div>
</div>

<style>
  h1 {
    margin-bottom: var(--s8);
  }

  h2 {
    margin: var(--s24) 0 var(--s4);
  }

  ol {
    margin: 0 calc(-1 * var(--s24));
  }

  a {
    display: block;
    padding: var(--s8) var(--s24);
  }

  a:hover,
  a:focus-visible {
    background: var(--press);
  }

  @media (max-width: 700px) {
    ol {
      margin: 0 -20px;
    }

    a {
      padding: var(--s8) 20px;
    }
  }
</style>
