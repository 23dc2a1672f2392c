<script lang="ts">
  import type { Map as MapLibre } from 'maplibre-gl'
  import { untrack } from 'svelte'
  import type { Circle } from '../api/geofences'
  import type { Area, Zone } from '../api/privacy-zones'
  import { Draft } from '../geofences/draft.svelte'
  import { distance, type LonLat, toLonLat, toWorld, viewOf, worldSize } from '../logic/geo'
  import { extentOf } from '../logic/geofences'
  import { lonLat } from '../logic/live'
  import type { View } from '../logic/url'
  import Loading from '../map/Loading.svelte'
  import MapView from '../map/MapView.svelte'
  import { AREA, type Disc, EMPTY_SCENE, type LakeMap, type Line, type Scene } from '../map/scene'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import Sheet from '../parts/Sheet.svelte'
  import { ZoneEditor } from '../sharing/zone-editor.svelte'
  import ZoneForm from '../sharing/ZoneForm.svelte'
  import ZoneLegend from '../sharing/ZoneLegend.svelte'
  import ZoneList from '../sharing/ZoneList.svelte'
  import { allowedRadius, centreOf, circleAt, outlineOf, zoneAt, zoneName } from '../sharing/zones'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { places } from '../state/places.svelte'
  import { router } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** The privacy zones on a map, beside their list or the form that edits one. */
  const s = w.sharing.zones
  const NEAREST_ZOOM = 14.5
  /** A click within so many radii of the centre is meant for the circle or its handles. */
  const HANDLE_REACH = 1.3
  const editor = new ZoneEditor()
  let draft = $state.raw<Draft | undefined>()
  let isAsking = $state(false)
  let size = $state({ page: 0, map: 0, height: 0 })
  let map = $state.raw<LakeMap | undefined>()
  let mapLibre = $state.raw<MapLibre | undefined>()
  let view = $state.raw<View | undefined>()
  let idle = $state(false)
  let content: HTMLElement | undefined

  const id = $derived(router.route.id)
  const selected = $derived(editor.all.find((zone) => zone.id === id))
  const selectedId = $derived(selected?.id)
  const isFixed = $derived(!!selected?.home)
  const circle = $derived(draft?.shape?.shape === 'circle' ? draft.shape : undefined)

  $effect(() => editor.list.poll())
  $effect(() => void places.load())
  $effect(() => {
    void selectedId
    draft = untrack(() => selected && new Draft(`zone:${selected.id}`, 'circle', selected))
  })
  $effect(() => {
    const [edited, library] = [draft, mapLibre]
    return edited && library && !isFixed ? edited.attach(library) : undefined
  })
  /** A handle can be dragged further than the server allows. */
  $effect(() => {
    if (draft && circle && circle.radius !== allowedRadius(circle.radius)) draft.shape = { ...circle, radius: allowedRadius(circle.radius) }
  })
  $effect(() => void (isAsking = !!editor.question))
  /** Moves the focus into the panel when it changes. On a phone, the keyboard would cover the map. */
  $effect(() => {
    const name = draft && !selectedId && matchMedia('(pointer: fine)').matches ? content?.querySelector('input') : undefined
    if (name || document.activeElement === document.body) (name ?? content)?.focus({ preventScroll: true })
    content?.scrollIntoView({ block: 'start' })
  })

  const enabled = $derived(editor.all.filter((zone) => zone.enabled))
  const areas = $derived(enabled.flatMap((zone) => [[outlineOf(zone.hidden_area)], [outlineOf(zone)]]))
  const lines = $derived(editor.all.flatMap((zone): Line[] => (zone.enabled ? [] : [{ path: outlineOf(zone), colour: '--dim', width: 1, opacity: 1 }])))
  const discs = $derived(editor.all.map((zone): Disc => ({ id: zone.id, at: centreOf(zone), radius: 4, colour: zone.enabled ? AREA.colour : '--dim', name: zoneName(zone, places.all), rank: zone.id === id ? 0 : 1 })))
  const marks = $derived({ rings: [], lines: circle ? [outlineOf(circle)] : [] })
  const tiles = { show: 'ways', url: `${location.origin}/api/ways/{z}/{x}/{y}.mvt`, faint: true } as const
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, areas, lines, discs, marks, tiles, names: true })

  /** On a phone, the sheet covers so many pixels of the map. */
  const covered = $derived(size.page <= 700 ? Math.round(size.height * 0.56) : 0)
  const padding = $derived({ top: 48, right: 80, bottom: covered + 48, left: 80 })
  const start = $derived.by((): View => {
    const outlines = (selected ? [selected] : editor.all).flatMap((zone) => outlineOf(zone.hidden_area))
    const bounds = extentOf(outlines) ?? (devices.here ? extentOf([lonLat(devices.here)]) : lake.summary?.bounds)
    return bounds ? viewOf(bounds, size.map || size.page, size.height, padding, NEAREST_ZOOM) : { lon: 10, lat: 30, zoom: 1 }
  })

  function reveal(area: Area) {
    const bounds = extentOf(outlineOf(area))
    if (bounds) map?.fit(bounds, padding, NEAREST_ZOOM)
  }

  function add(at: LonLat) {
    const added = new Draft('new-zone', 'circle')
    // A circle that has no name yet is not worth restoring.
    if (!added.name) added.form.discard()
    added.shape ??= circleAt(at)
    draft = added
    if (added.shape.shape === 'circle') reveal(added.shape)
  }

  /** Adds a zone in the middle of what is visible of the map. */
  function addInMiddle() {
    const { lon, lat, zoom } = view ?? start
    const [x, y] = toWorld([lon, lat])
    add(toLonLat([x, y - covered / 2 / worldSize(zoom)]))
  }

  function change(changed: Circle) {
    draft?.replace(changed)
    reveal(changed)
  }

  function pick(at: LonLat, disc: string | undefined) {
    if (!draft || !circle) {
      const hit = disc ?? zoneAt(editor.all, at)?.id
      return hit ? router.navigate({ page: 'zones', id: hit }) : add(at)
    }
    const isOnHandles = draft.tools === 'ready' && distance(centreOf(circle), at) < HANDLE_REACH * circle.radius
    if (!isFixed && !isOnHandles) draft.replace(circleAt(at, circle.radius))
  }

  function close() {
    draft = undefined
    if (id) router.updateOn('zones', { id: undefined }, true)
  }

  function saved(zone: Zone) {
    toasts.info((selected ? s.saved : s.added)(zoneName(zone, places.all)))
    editor.put(zone)
    close()
  }

  async function confirm() {
    if (editor.question && (await editor.confirm(editor.question))) close()
  }
</script>

<div class="with-map" bind:clientWidth={size.page} bind:clientHeight={size.height} data-idle={idle && !!editor.list.latest}>
  <Sheet label={w.pages.zones}>
    <div class="content" tabindex="-1" bind:this={content}>
      {#if draft && circle}
        {#key draft}
          <ZoneForm zone={selected} {draft} {circle} onchange={change} onsaved={saved} onclose={close} onswitch={(zone) => editor.toggle(zone)} ondelete={(zone) => editor.askToDelete(zone)} />
        {/key}
      {:else if editor.list.latest && !id}
        <ZoneList all={editor.all} onadd={addInMiddle} onswitch={(zone) => editor.toggle(zone)} />
      {:else}
        <p class="above"><a class="link" href="#/zones">{s.all}</a></p>
        <h1>{editor.list.latest && !selected ? s.unknown : w.pages.zones}</h1>
      {/if}
      {#if editor.list.error}<p class="wrong" role="alert">{editor.list.error} <button class="link" onclick={() => editor.list.load()}>{w.tryAgain}</button></p>{/if}
      <ZoneLegend />
    </div>
  </Sheet>
  <div class="map-side" bind:clientWidth={size.map}>
    {#if size.page && editor.list.latest}
      <MapView {scene} {start} subject={draft ? selectedId : undefined} bind:map label={s.map} events={{ idle: (is) => (idle = is), moved: (v) => (view = v), picked: pick, upgraded: (library) => (mapLibre = library) }} />
    {:else if !editor.list.error}<Loading />{/if}
  </div>
</div>

{#if editor.question}
  {const { zone, action, links } = $derived(editor.question)}
  <ConfirmDialog bind:open={isAsking} title={(action === 'delete' ? s.deleteTitle : s.turnOffTitle)(zoneName(zone, places.all))} confirm={action === 'delete' ? w.geofences.delete : s.turnOff} onconfirm={confirm}>
    {links ? s.reveals(links) : s.revealsLater}
  </ConfirmDialog>
{/if}

<style>
  .content {
    outline: 0;
    scroll-margin-top: var(--s24);
  }
</style>
