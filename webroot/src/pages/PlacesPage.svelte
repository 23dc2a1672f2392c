<script lang="ts">
  import type { Place } from '../api/types'
  import { extentOf } from '../life/scene'
  import { count } from '../words/format'
  import { boundsOf, type LonLat, viewOf } from '../logic/geo'
  import { byTown, type Order, type TownPlaces } from '../logic/places'
  import { townId } from '../logic/titles'
  import { translateTownId } from '../words/towns'
  import Loading from '../map/Loading.svelte'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, type LakeMap, type Scene } from '../map/scene'
  import Sheet from '../parts/Sheet.svelte'
  import SortBy from '../parts/SortBy.svelte'
  import Town from '../parts/Town.svelte'
  import { placeDiscs } from '../places/discs'
  import StreetLabels from '../places/StreetLabels.svelte'
  import Unnamed from '../places/Unnamed.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { places } from '../state/places.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'

  const SHORT_LIST = 12
  let order = $state<Order>('visited')
  let isWhole = $state(false)
  let pointed = $state.raw<Place | undefined>()
  let width = $state(0)
  let height = $state(0)
  let mapWidth = $state(0)
  let map = $state.raw<LakeMap | undefined>()
  let idle = $state(false)

  $effect(() => void places.load())

  const towns = $derived(byTown(places.all ?? [], order))
  const town = $derived<TownPlaces | undefined>(towns.find((t) => townId(t) === translateTownId(router.route.id ?? '')) ?? towns[0])
  const others = $derived(towns.filter((t) => t !== town))
  const listed = $derived(isWhole ? (town?.places ?? []) : (town?.places.slice(0, SHORT_LIST) ?? []))

  const isPhone = $derived(width <= 700)
  const discs = $derived(placeDiscs(places.all ?? []))
  const marks = $derived(pointed ? { rings: discs.filter((d) => d.id === pointed?.id).map((d) => ({ at: d.at, radius: d.radius + 5 })), lines: [] } : EMPTY_SCENE.marks)
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, discs, marks, names: true, tiles: { show: 'ways', url: `${location.origin}/api/ways/{z}/{x}/{y}.mvt`, faint: false } })
  const padding = $derived({ top: 60, right: 110, bottom: isPhone ? Math.round(height * 0.56) + 30 : 60, left: 60 })
  /** The middle of a town: its places without the remote ones. */
  const bounds = $derived.by(() => {
    const at = (town?.places ?? []).map((p): LonLat => [p.lon, p.lat])
    const middle = (k: 0 | 1) => at.map((p) => p[k]).sort((a, b) => a - b)[Math.floor(at.length / 2)] ?? 0
    const [x, y] = [middle(0), middle(1)]
    return boundsOf(at.filter((p) => Math.abs(p[0] - x) < 0.09 && Math.abs(p[1] - y) < 0.05)) ?? (lake.life ? extentOf(lake.life) : undefined)
  })
  const view = $derived(bounds ? viewOf(bounds, mapWidth || width, height, padding, 14) : { lon: 10, lat: 30, zoom: 1 })
  /** Whoever names a place sees where it is. */
  function showOnMap(place: Place) {
    pointed = place
    map?.show({ lon: place.lon, lat: place.lat, zoom: 14 })
  }
  let fitted: unknown
  $effect(() => {
    if (map && bounds && fitted && fitted !== town?.name) map.fit(bounds, padding, 14)
    if (map) fitted = town?.name
  })
</script>

<div class="with-map" bind:clientWidth={width} bind:clientHeight={height} data-idle={idle && !!places.all}>
  <Sheet label={w.pages.places}>
    <p class="above">
      <span>{places.all?.length ? w.places.count(places.all.length, towns.length) : ''}</span>
      {#if places.all?.length}<SortBy label={w.places.sort} bind:value={order} options={{ visited: w.places.visited, time: w.places.time, latest: w.places.latest, name: w.places.byName }} />{/if}
    </p>
    <h1>{w.pages.places}</h1>
    {#if town}
      <p><a class="link" href={href('countries')}>{w.pages.countries}</a></p>
      <Unnamed onpoint={showOnMap} />
      <StreetLabels isOffer />
      <h2><Town name={town.name} hue={town.hue} /></h2>
      <ol class="rows">
        {#each listed as p, i (p.id)}
          <li><a href={href('place', p.id)} onpointerenter={() => (pointed = p)} onpointerleave={() => (pointed = undefined)} onfocus={() => (pointed = p)} onblur={() => (pointed = undefined)} data-testid="place">
            <span>{p.name}</span><span class="num">{i ? count(p.visits) : w.places.visits(p.visits)}</span>
          </a></li>
        {/each}
      </ol>
      {#if listed.length < town.places.length}<button class="link more" onclick={() => (isWhole = true)}>{w.places.more(town.places.length - listed.length)}</button>{/if}
      {#if others.length}
        <h2>{w.places.others}</h2>
        <ol class="rows">
          {#each others as t, i (townId(t))}
            <li><a href={href('places', townId(t))} onclick={() => (isWhole = false)}><Town name={t.name} hue={t.hue} /><span class="num">{i ? count(t.places.length) : w.places.places(t.places.length)}</span></a></li>
          {/each}
        </ol>
      {/if}
    {:else if places.all}
      <p><b>{w.places.none}</b><br /><span class="dim">{w.places.noneText}</span></p>
    {/if}
  </Sheet>
  <div class="map-side" bind:clientWidth={mapWidth}>
    {#if width && places.all}
      <MapView {scene} start={view} bind:map label={w.places.map} events={{ idle: (is) => (idle = is), picked: (_, id) => id && router.navigate({ page: 'place', id }) }} />
    {:else}<Loading />{/if}
  </div>
</div>

<style>
  .above > span {
    white-space: normal;
  }

  h2 {
    margin: var(--s16) 0 var(--s4);
  }

  ol {
    margin: 0 calc(-1 * var(--s24));
  }

  li a {
    display: flex;
    justify-content: space-between;
    gap: var(--s16);
    padding: var(--s8) var(--s24);
  }

  li a:hover,
  li a:focus-visible {
    background: var(--press);
  }

  .more {
    padding: var(--s8) 0;
  }

  @media (max-width: 700px) {
    ol {
      margin: 0 -20px;
    }

    li a {
      padding: var(--s8) 20px;
    }
  }
</style>
