<script lang="ts">
  import Grid from '@lucide/svelte/icons/grid-3x3'
  import Image from '@lucide/svelte/icons/image'
  import LocateFixed from '@lucide/svelte/icons/locate-fixed'
  import MapPin from '@lucide/svelte/icons/map-pin'
  import BedDouble from '@lucide/svelte/icons/bed-double'
  import Route from '@lucide/svelte/icons/route'
  import Waypoints from '@lucide/svelte/icons/waypoints'
  import { untrack } from 'svelte'
  import { extentOf, routeOfTown, townDiscs, worldOf } from '../life/scene'
  import { dayOf, dayRange, isoOf } from '../words/format'
  import { including, type LonLat, viewOf } from '../logic/geo'
  import { type Period, startOfYear, yearOf } from '../logic/life'
  import { lonLat } from '../logic/live'
  import { lineLayout } from '../logic/ribbon'
  import Loading from '../map/Loading.svelte'
  import { placeDiscs } from '../places/discs'
  import MapView from '../map/MapView.svelte'
  import { MARKER_ROOM } from '../map/markers'
  import { EMPTY_SCENE, type LakeMap, ownDot, type Scene, type Tiles } from '../map/scene'
  import ZoomButtons from '../map/ZoomButtons.svelte'
  import SpotCard from '../places/SpotCard.svelte'
  import StreetsOffer from '../places/StreetsOffer.svelte'
  import LifeRibbon from '../parts/LifeRibbon.svelte'
  import { hasPhotos } from '../photos/loaded.svelte'
  import PhotoLayer from '../photos/PhotoLayer.svelte'
  import { shareDialog } from '../sharing/dialog.svelte'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { places } from '../state/places.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** From here on towns open into their places. */
  const TOWN_ZOOM = 7
  /** The zoom that shows one town, and the greatest at which the map opens on the routes of a small life. */
  const [TOWN_VIEW, NEAREST] = [12, 15]
  const STEPS = [1, 3, 10, 30, 100]
  const TILES = [{ name: 'ways', icon: Route }, { name: 'days', icon: Grid }, { name: 'points', icon: Waypoints }] as const

  let chosen = $state<Tiles['show'] | 'nothing' | undefined>()
  const show = $derived(chosen === 'nothing' ? undefined : (chosen ?? (lake.hasOnlyPoints ? 'points' : 'ways')))
  let hasPlaces = $state(true)
  let hasNights = $state(false)
  let width = $state(0)
  let height = $state(0)
  let map = $state.raw<LakeMap | undefined>()
  let idle = $state(false)
  let view = $state.raw(untrack(() => router.route.view))
  let spot = $state.raw<{ at: LonLat; place: string | undefined; x: number; y: number } | undefined>()

  $effect(() => void places.load())

  const life = $derived(lake.life)
  /** The layer is in the URL, so that it is still on after a visit to the gallery. Without routes it is on at first. */
  const showsPhotos = $derived(hasPhotos() && (router.route.id ? router.route.id === 'photos' : life === null && !lake.summary?.fixes))
  const padding = $derived({ top: showsPhotos ? MARKER_ROOM.desktop : 60, right: 80, bottom: 60, left: 80 })
  const isPhone = $derived(width <= 700)
  const range = $derived(router.route.range)
  const period = $derived<Period | undefined>(life && range ? { from: Math.max(life.first, dayOf(range.from)), to: Math.min(life.last, dayOf(range.to) - 1) } : undefined)
  const query = $derived(range ? `?from=${range.from}&to=${range.to}` : '')

  const world = $derived(life ? (period ? worldOf(life, period) : extentOf(life)) : (lake.summary?.bounds ?? undefined))
  const nearest = $derived(world && world === life?.overview.bounds ? NEAREST : TOWN_VIEW)
  const start = $derived(view ?? (world ? viewOf(world, width, height, padding, nearest) : { lon: 10, lat: 30, zoom: 1.5 }))
  const isFar = $derived(start.zoom < TOWN_ZOOM)

  const seen = $derived((places.all ?? []).filter((p) => !range || (p.first < range.to && p.last > range.from)))
  const discs = $derived(!life || !(hasPlaces || hasNights) ? [] : hasNights || isFar ? townDiscs(life, period ?? life.all, 0.8) : placeDiscs(seen))
  const marked = $derived(discs.find((d) => d.id === spot?.place))
  const ringAt = $derived(marked?.at ?? spot?.at ?? router.route.pin)
  const marks = $derived({ rings: ringAt ? [{ at: ringAt, radius: marked ? marked.radius + 5 : 8 }] : [], lines: [] })
  const tiles = $derived(show && { show, url: `${location.origin}/api/${show === 'points' ? 'tiles' : 'ways'}/{z}/{x}/{y}.mvt${query}`, faint: false })
  const here = $derived(range ? undefined : devices.here)
  const dots = $derived(range ? [] : [...devices.located.filter((d) => !d.own), ...ownDot(here)])
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, discs, marks, tiles, names: true })

  // Right after an import, the map may open before it is known where the person was.
  let isPlaced = untrack(() => !!view)
  $effect(() => {
    if (isPlaced || !world) return
    map?.fit(world, padding, nearest)
    isPlaced = true
  })

  function pick(p: Period | undefined) {
    router.update({ range: p && { from: isoOf(p.from), to: isoOf(p.to + 1) } })
  }
  const lineWidth = $derived(Math.max(200, width - (isPhone ? 40 : 48)))
  const layout = $derived(life && lineLayout(life.first, life.last, lineWidth))
  const every = $derived(life ? Math.max(1, Math.ceil((yearOf(life.last) - yearOf(life.first) + 1) / (lineWidth / (isPhone ? 40 : 60)))) : 1)

  function onkeydown(e: KeyboardEvent) {
    if (e.key === 'Escape' && spot) spot = undefined
  }
</script>

<svelte:window {onkeydown} />

<div class={['page-map', { whole: life === null }]} data-idle={idle && !!places.all}>
  <h1 class="visually-hidden">{w.pages.map}</h1>
  <div class="picture" bind:clientWidth={width} bind:clientHeight={height}>
    {#if width && life !== undefined}
      <MapView {scene} {start} {dots} bind:map label={w.map.label} events={{
        idle: (is) => (idle = is),
        moved: (v) => { view = v; router.update({ view: v }) },
        picked: (at, id, p) => (spot = isFar && id ? undefined : { at, place: id, ...p }, isFar && id && router.navigate(routeOfTown(life, id))),
      }}>
        {#snippet overlay(drawn)}{#if showsPhotos}<PhotoLayer filter={range ?? {}} view={drawn} />{/if}{/snippet}
      </MapView>
    {:else}<Loading />{/if}
    <div class="layers">
      {#each TILES as { name, icon: Icon } (name)}
        <button class="chip" aria-pressed={show === name} onclick={() => (chosen = show === name ? 'nothing' : name)} data-testid={name}><Icon size={18} strokeWidth={1.75} aria-hidden="true" />{w.map[name]}</button>
      {/each}
      <button class="chip" aria-pressed={hasPlaces} onclick={() => (hasPlaces = !hasPlaces)}><MapPin size={18} strokeWidth={1.75} aria-hidden="true" />{w.map.places}</button>
      {#if hasPhotos()}<button class="chip" aria-pressed={showsPhotos} onclick={() => router.update({ id: showsPhotos ? 'routes' : 'photos' })} data-testid="photo-layer"><Image size={18} strokeWidth={1.75} aria-hidden="true" />{w.pages.photos}</button>{/if}
      <button class="chip" aria-pressed={hasNights} onclick={() => (hasNights = !hasNights)}><BedDouble size={18} strokeWidth={1.75} aria-hidden="true" />{w.map.nights}</button>
      {#if here}<button class="chip now" title={w.live.showNow} onclick={() => map?.fit(including(undefined, lonLat(here)), padding, Math.max(TOWN_VIEW, view?.zoom ?? 0))}><LocateFixed size={18} strokeWidth={1.75} aria-hidden="true" />{w.live.now}</button>{/if}
      <a class="chip" href="#/geofences">{w.pages.geofences}</a>
      <a class="chip" href="#/family">{w.pages.family}</a>
      {#if here}<button class="chip action" aria-haspopup="dialog" onclick={() => (shareDialog.subject = { live: true })}>{w.sharing.share.live}</button>{/if}
    </div>
    {#if !isPhone}<ZoomButtons {map} />{/if}
    <div class="bottom">
      {#if show === 'days'}
        <section class="card scale">
          <h2>{w.map.passed}</h2>
          <p>{#each STEPS as n, i (n)}<span class="small dim num" style:--c="var(--days{i + 1})">{n}{i === 4 ? '+' : ''}</span>{/each}</p>
        </section>
      {/if}
      {#if view && life}<StreetsOffer at={[view.lon, view.lat]} zoom={view.zoom} />{/if}
    </div>
    {#if spot}
      <div class="spot" style:--x="{Math.min(spot.x + 24, width - 330)}px" style:--y="{Math.max(8, Math.min(spot.y - 60, height - 200))}px">
        {#key spot}<SpotCard at={spot.at} place={spot.place} zoom={view?.zoom ?? start.zoom} {range} onclose={() => (spot = undefined)} />{/key}
      </div>
    {/if}
  </div>
  {#if life && layout}
    <section class="when" aria-label={w.map.period}>
      <p>{#if period}<b>{dayRange(period.from, period.to)}</b> <button class="link" onclick={() => pick(undefined)}>{w.life.endPeriod}</button>{:else}<b>{w.year.all}</b> <span class="dim">{w.map.drag}</span>{/if}</p>
      <LifeRibbon {life} from={life.first} to={life.last} {layout} columns={life.last - life.first + 1} width={lineWidth} height={24} {period} label={w.map.period} onpick={pick} onopen={(d) => router.navigate({ page: 'day', id: isoOf(d) })} />
      <p class="years small dim num">
        {#each { length: yearOf(life.last) - yearOf(life.first) + 1 }, i}
          {const y = $derived(yearOf(life.first) + i)}
          {#if i % every === 0}<span style:left="{Math.max(0, ((startOfYear(y) - life.first) / (life.last - life.first + 1)) * 100)}%">{isPhone ? `’${String(y).slice(2)}` : y}</span>{/if}
        {/each}
      </p>
    </section>
  {/if}
</div>

<style>
  .page-map {
    display: grid;
    grid-template-rows: minmax(0, 1fr) 96px;
    height: 100%;
  }

  .whole {
    grid-template-rows: minmax(0, 1fr);
  }

  .picture {
    position: relative;
    min-width: 0;
    overflow: hidden;
  }

  .layers {
    position: absolute;
    top: var(--s16);
    inset-inline-start: var(--s24);
    display: flex;
    gap: var(--s8);
  }

  a.chip,
  .chip.action {
    color: var(--accent);
    font-weight: 560;
  }

  @media (min-width: 701px) {
    .layers {
      flex-wrap: wrap;
      max-width: calc(100% - 104px);
    }
  }

  .chip {
    border-color: transparent;
    box-shadow: var(--shadow);
    color: var(--dim);
  }

  .chip[aria-pressed='true'] {
    border-color: var(--text);
    box-shadow: inset 0 0 0 1px var(--text), var(--shadow);
    color: var(--text);
  }

  .bottom {
    position: absolute;
    bottom: var(--s16);
    inset-inline-start: var(--s24);
    display: grid;
    justify-items: start;
    gap: var(--s8);
  }

  .scale {
    padding: var(--s12) var(--s16);
  }

  .scale p {
    display: flex;
    gap: 2px;
    margin-top: var(--s8);
  }

  .scale span {
    width: 56px;
  }

  .scale span::before {
    content: '';
    display: block;
    height: 12px;
    margin-bottom: 4px;
    border-radius: 2px;
    background: var(--c);
  }

  .spot {
    position: absolute;
    z-index: 2;
    top: var(--y);
    left: var(--x);
    width: 312px;
  }

  .when {
    padding: var(--s8) var(--s24);
    border-top: 1px solid var(--line);
  }

  .years {
    position: relative;
    height: 20px;
  }

  .years span {
    position: absolute;
  }

  @media (max-width: 700px) {
    .layers {
      top: 12px;
      inset-inline: 0;
      gap: 6px;
      padding: 0 12px 24px;
      overflow-x: auto;
      scrollbar-width: none;
    }

    .chip {
      flex: none;
      padding: 0 var(--s8);
    }

    .now {
      order: -1;
    }

    .chip :global(svg) {
      display: none;
    }

    .bottom {
      inset-inline: 12px;
      bottom: 12px;
    }

    .scale span {
      width: 48px;
    }

    .spot {
      inset: auto 12px 12px;
      width: auto;
    }

    .when {
      padding: var(--s8) 20px;
    }
  }
</style>
