<script lang="ts">
  import type { Map as MapLibre } from 'maplibre-gl'
  import { untrack } from 'svelte'
  import * as api from '../api/geofences'
  import { errorText } from '../api/http'
  import { Draft, RADIUS } from '../geofences/draft.svelte'
  import GeofenceDetails from '../geofences/GeofenceDetails.svelte'
  import GeofenceForm from '../geofences/GeofenceForm.svelte'
  import GeofenceList from '../geofences/GeofenceList.svelte'
  import { type LonLat, viewOf } from '../logic/geo'
  import { anchorOf, extentOf, geofenceAt, partsOf, rounded, shapeKey, wrapped } from '../logic/geofences'
  import type { View } from '../logic/url'
  import Loading from '../map/Loading.svelte'
  import MapView from '../map/MapView.svelte'
  import { AREA, type Disc, EMPTY_SCENE, type LakeMap, ownDot, type Scene } from '../map/scene'
  import ZoomButtons from '../map/ZoomButtons.svelte'
  import Sheet from '../parts/Sheet.svelte'
  import { placeDiscs } from '../places/discs'
  import StreetsOffer from '../places/StreetsOffer.svelte'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { places } from '../state/places.svelte'
  import { Polled } from '../state/polled.svelte'
  import { router } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** All geofences on a map, beside their list, one of them, or the form that edits one. */
  const s = w.geofences
  /** With more geofences than this, their names only appear at street level. */
  const FEW = 100
  const [TOWN_ZOOM, STREET_ZOOM] = [13, 16]
  /** Below this zoom, a pixel covers too much ground for drawing. */
  const DRAWING_ZOOM = 11
  const list = new Polled(api.list, 5000)
  let draft = $state.raw<Draft | undefined>()
  let pointed = $state.raw<api.Geofence | undefined>()
  let search = $state('')
  let width = $state(0)
  let mapWidth = $state(0)
  let height = $state(0)
  let map = $state.raw<LakeMap | undefined>()
  let mapLibre = $state.raw<MapLibre | undefined>()
  let view = $state.raw<View | undefined>()
  let canDraw = $state(true)
  let idle = $state(false)
  let content: HTMLElement | undefined

  const all = $derived(list.latest ?? [])
  const id = $derived(router.route.id)
  const selected = $derived(all.find((g) => g.id === id))

  $effect(() => list.poll())
  $effect(() => void places.load())
  $effect(() => (draft && mapLibre ? draft.attach(mapLibre) : undefined))
  $effect(() => {
    void id
    draft = undefined
  })

  /** The control that had the focus or the pointer is gone when the panel changes. */
  $effect(() => {
    void [draft, id]
    pointed = undefined
    if (document.activeElement === document.body) content?.focus({ preventScroll: true })
    content?.closest('section')?.scrollTo(0, 0)
    content?.parentElement?.scrollTo(0, 0)
  })

  /** A poll that only changes who is inside must not make the map load all shapes again. */
  const drawnKey = $derived(all.map((g) => g.id + g.name + shapeKey(g)).join())
  const drawn = $derived(drawnKey ? untrack(() => all) : [])
  const editedId = $derived(draft && selected?.id)
  const others = $derived(drawn.filter((g) => g.id !== editedId))
  const areas = $derived(others.flatMap(partsOf))
  const discs = $derived(others.map((g): Disc => ({ id: g.id, at: anchorOf(g), radius: 3, isRimless: true, colour: AREA.colour, name: g.name, rank: g.id === id ? 0 : 1, isRare: drawn.length > FEW && g.id !== id })))
  const marked = $derived(draft ? draft.shape : (drawn.find((g) => g.id === id) ?? pointed))
  const marks = $derived({ rings: pointed ? [{ at: anchorOf(pointed), radius: 8 }] : [], lines: marked ? partsOf(marked).flat() : [] })
  const tiles = { show: 'ways', url: `${location.origin}/api/ways/{z}/{x}/{y}.mvt`, faint: true } as const
  const landmarks = $derived(draft ? placeDiscs(places.all ?? []) : [])
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, areas, discs: [...discs, ...landmarks], marks, tiles, names: true })
  const dots = $derived([...devices.located.filter((d) => !d.own), ...ownDot(devices.here)])

  const padding = $derived({ top: 60, right: 60, bottom: width <= 700 ? Math.round(height * 0.56) + 40 : 60, left: 60 })
  /** The Map's last view if that is close enough for drawing, or else the user's home or current position. */
  const familiar = $derived.by((): View | undefined => {
    const last = router.lastMap.view
    if (last && last.zoom >= DRAWING_ZOOM) return last
    const home = places.all?.find((place) => place.id === lake.life?.homes.at(-1)?.place) ?? devices.here
    const bounds = home && extentOf([[home.lon, home.lat]])
    return bounds && viewOf(bounds, mapWidth || width, height, padding, TOWN_ZOOM)
  })
  const start = $derived.by((): View => {
    if (!drawn.length && familiar) return familiar
    const corners = (selected ? [selected] : drawn).flatMap(({ bbox: b }): LonLat[] => [[b[0], b[1]], [b[2], b[3]]])
    const bounds = extentOf(corners) ?? lake.summary?.bounds
    return bounds ? viewOf(bounds, mapWidth || width, height, padding, selected ? STREET_ZOOM : TOWN_ZOOM) : { lon: 10, lat: 30, zoom: 1 }
  })

  function startDraft(kind: Draft['kind']) {
    draft = new Draft(`new-geofence:${kind}`, kind)
    if (familiar && (view ?? start).zoom < DRAWING_ZOOM) map?.show(familiar)
  }

  function reveal(rings: api.Ring[]) {
    const bounds = extentOf(rings.flat())
    if (bounds) map?.fit(bounds, padding, STREET_ZOOM)
  }

  function pick(at: LonLat, disc: string | undefined) {
    const hit = draft ? undefined : (disc ?? geofenceAt(all, at)?.id)
    if (hit) router.navigate({ page: 'geofences', id: hit })
    if (draft?.kind !== 'circle' || canDraw) return
    draft.replace({ shape: 'circle', lon: rounded(wrapped(at[0]), 6), lat: rounded(at[1], 6), radius: draft.shape?.shape === 'circle' ? draft.shape.radius : RADIUS.usual })
  }

  /** Shows what the server has just stored, and opens it if it is a single geofence. */
  function showStored(stored: api.Geofence[]) {
    const ids = new Set(stored.map((g) => g.id))
    list.set([...all.filter((g) => !ids.has(g.id)), ...stored])
    if (stored.length === 1 && !draft && router.route.page === 'geofences') router.update({ id: stored[0]?.id }, true)
  }

  function finishDraft(saved: api.Geofence) {
    draft = undefined
    showStored([saved])
  }

  async function remove(geofence: api.Geofence) {
    try {
      const deleted = await api.remove(geofence.id)
      if (router.route.id === deleted.id) router.update({ id: undefined }, true)
      list.set(all.filter((g) => g.id !== deleted.id))
      const restore = () => void api.create(deleted).then(showStored, (e: unknown) => toasts.error(errorText(e), { label: w.tryAgain, run: restore }))
      toasts.info(s.deleted(deleted.name), { label: w.undo, run: restore })
    } catch (e) {
      toasts.error(errorText(e))
    }
  }
</script>

<div class="with-map" bind:clientWidth={width} bind:clientHeight={height} data-idle={idle && !!list.latest}>
  <Sheet label={w.pages.geofences}>
    <div class="content" tabindex="-1" bind:this={content}>
      {#if draft}
        <GeofenceForm {draft} {id} {canDraw} onreveal={reveal} onsaved={finishDraft} oncancel={() => (draft = undefined)} />
      {:else if selected}
        <GeofenceDetails geofence={selected} onedit={() => (draft = new Draft(`geofence:${selected.id}`, selected.shape, selected))} ondelete={() => remove(selected)} />
      {:else if list.latest && !id}
        <GeofenceList {all} bind:search ondraw={startDraft} onimported={showStored} onpoint={(g) => (pointed = g)} />
      {:else}
        <p class="above">{#if id}<a class="link" href="#/geofences">{s.all}</a>{/if}</p>
        <h1>{list.latest ? s.unknown : w.pages.geofences}</h1>
      {/if}
      {#if list.error && !draft}<p class="wrong" role="alert">{list.error} {list.latest ? s.outdated : ''}</p>{/if}
    </div>
  </Sheet>
  <div class="map-side" bind:clientWidth={mapWidth}>
    {#if width && list.latest}
      <MapView {scene} {start} {dots} subject={draft ? undefined : (id ?? '')} bind:map label={s.map} events={{
        idle: (is) => (idle = is), moved: (v) => (view = v), picked: pick, upgraded: (library) => (mapLibre = library), simple: () => (canDraw = false),
      }} />
      <ZoomButtons {map} />
      {#if width > 700}
        {const { lon, lat, zoom } = $derived(view ?? start)}
        <div class="offer"><StreetsOffer at={[lon, lat]} {zoom} /></div>
      {/if}
    {:else if !list.error}<Loading />{/if}
  </div>
</div>

<style>
  .content {
    outline: 0;
  }

  .offer {
    position: absolute;
    inset-inline-start: var(--s16);
    bottom: var(--s16);
    margin-inline-end: var(--s16);
  }
</style>
