<script lang="ts">
  import LocateFixed from '@lucide/svelte/icons/locate-fixed'
  import { type Snippet, untrack } from 'svelte'
  import { ageText, isStale } from '../logic/family'
  import { distanceText } from '../words/format'
  import { offsetIn } from '../logic/geo'
  import type { View as MapView } from '../logic/url'
  import { type Dot, EMPTY_SCENE, type LakeMap, type Scene } from '../map/scene'
  import { look } from '../state/look.svelte'
  import { hasStreets, type StreetMaps } from '../streets/maps'
  import { w } from '../words'
  import Layout from './Layout.svelte'
  import { positionOf } from './scene'
  import type { View } from './view'

  /** A shared live position. The map follows it until the visitor pans away. */
  let { view, streets, notice }: { view: View; streets: StreetMaps; notice: Snippet | undefined } = $props()

  const s = w.shared
  /** Without streets, only towns and coasts show where somebody is. */
  const [STREET_ZOOM, TOWN_ZOOM] = [14, 10]
  /** So many pixels from the position, the map has been panned away. */
  const AWAY = 40
  let map = $state.raw<LakeMap | undefined>()
  let isFollowing = $state(true)
  /** The canvas map has no streets. */
  let isSimple = $state(false)
  let now = $state(Date.now())
  /** The zoom that the visitor has chosen since there has been a position. */
  let zoom: number | undefined
  /** Set while the page itself moves the map, which may end an animation anywhere. */
  let isCentring = false

  const position = $derived(view.position)
  const age = $derived(position ? (now - Date.parse(position.time)) / 1000 : 0)
  const dots = $derived<Dot[]>(position ? [{ id: '', position, description: s.position, ...(isStale(age) && { staleAge: ageText(age) }) }] : [])
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, names: true })
  const start = $derived(position ? { lon: position.lon, lat: position.lat, zoom: !isSimple && hasStreets(streets, positionOf(position)) ? STREET_ZOOM : TOWN_ZOOM } : undefined)

  $effect(() => {
    const timer = setInterval(() => (now = Date.now()), 5000)
    return () => clearInterval(timer)
  })
  $effect(() => {
    const [shown, to] = [map, start]
    if (!shown || !to || !isFollowing) return
    isCentring = true
    untrack(() => shown.show({ ...to, zoom: zoom ?? to.zoom }))
    isCentring = false
  })

  function moved(to: MapView) {
    if (!position || isCentring) return
    zoom = to.zoom
    if (Math.hypot(...offsetIn(to, positionOf(position))) > AWAY) isFollowing = false
  }
</script>

<Layout bind:map {view} {streets} {scene} {start} {dots} {notice} events={{ moved, simple: () => (isSimple = true) }} sheet="title">
  {#snippet tools()}
    {#if position}<button class={['button icon', { primary: isFollowing }]} aria-label={s.follow} title={s.follow} aria-pressed={isFollowing} onclick={() => (isFollowing = !isFollowing)}><LocateFixed size={20} strokeWidth={1.75} /></button>{/if}
  {/snippet}
  <div role="status" data-testid="shared-position">
    <p class={{ lead: position, dim: !position }}>{position ? s.updated(ageText(age)) : s.noPosition}</p>
  </div>
  {#if position}
    <p class="dim small"><span class="num">{position.lat.toFixed(5)}, {position.lon.toFixed(5)}</span>{position.accuracy ? ` · ${s.accuracy(distanceText(position.accuracy))}` : ''}</p>
  {/if}
</Layout>

<style>
  div {
    margin-top: var(--s4);
  }

  .num {
    user-select: all;
  }
</style>
