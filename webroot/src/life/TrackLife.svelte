<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus'
  import * as api from '../api/lake'
  import type { DayCount } from '../api/types'
  import { dayOf, distanceText, longDay } from '../words/format'
  import { including, viewOf } from '../logic/geo'
  import { lonLat } from '../logic/live'
  import { type Track, trackOf } from '../logic/track'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, nearestFor, ownDot, type Scene } from '../map/scene'
  import Sheet from '../parts/Sheet.svelte'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import Now from './Now.svelte'

  /** A life of which only ways are known, as after a single track: its latest days, and their ways on a map. */
  const MOST = 14
  /** More do not load at once, in points. */
  const ENOUGH = 100_000
  let days = $state.raw<DayCount[]>([])
  let tracks = $state.raw<Record<string, Track>>({})
  let loaded = $state(false)
  let width = $state(0)
  let height = $state(0)
  let mapWidth = $state(0)
  let idle = $state(false)

  async function load() {
    days = (await api.daysIn([-180, -90, 180, 90], {})).toReversed()
    let points = 0
    const latest = days.slice(0, MOST).filter((d) => {
      points += d.count
      return points <= ENOUGH || d === days[0]
    })
    tracks = Object.fromEntries(await Promise.all(latest.map(async ({ day }) => [day, trackOf(await api.day(day), devices.others)])))
    loaded = true
  }
  $effect(() => {
    void lake.dataVersion
    load().catch((e: unknown) => lake.report(e))
  })

  const isPhone = $derived(width <= 700)
  const metres = (day: string) => tracks[day]?.metres ?? 0
  const pieces = $derived(Object.values(tracks).flatMap((t) => t.pieces))
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, names: true, ways: pieces.map((p) => ({ ...p, mode: 'cycle' })) })
  /** The latest day is what somebody has just brought. */
  const lived = $derived(Object.values(tracks).find((t) => t.pieces.length)?.bounds)
  const here = $derived(devices.here)
  const isLive = $derived(devices.all?.some((d) => d.own && d.position))
  const bounds = $derived(here ? including(lived, lonLat(here)) : (lived ?? lake.summary?.bounds))
  const padding = $derived(isPhone ? { top: 44, right: 40, bottom: Math.round(height * 0.56) + 24, left: 40 } : { top: 60, right: 90, bottom: 60, left: 90 })
  const start = $derived(bounds ? viewOf(bounds, mapWidth || width, height, padding, nearestFor(pieces.length)) : { lon: 10, lat: 30, zoom: 1 })
</script>

<div class="with-map" bind:clientWidth={width} bind:clientHeight={height} data-idle={idle && loaded} data-testid="tracks">
  <Sheet label={w.pages.life}>
    <p class="above">{#if here}<span><Now {here} /></span>{/if}</p>
    <h1>{isLive ? w.live.begun : w.tracks.title(days.length)}</h1>
    <p class="dim">{isLive ? w.live.begunText : w.tracks.text}</p>
    <ol class="rows">
      {#each days as d (d.day)}
        <li><a href={href('day', d.day)}><span><b>{longDay(dayOf(d.day))}</b> <span class="dim">{d.town || w.atSea}</span></span>{#if metres(d.day) > 50}<span class="num">{distanceText(metres(d.day))}</span>{/if}</a></li>
      {/each}
    </ol>
    <p class="actions"><a class="button primary" href="#/add"><Plus size={18} strokeWidth={1.75} aria-hidden="true" />{w.bar.addData}</a></p>
  </Sheet>
  <div class="map-side" bind:clientWidth={mapWidth}>
    {#if width && loaded}<MapView {scene} {start} subject={Object.keys(tracks)[0]} dots={ownDot(here)} label={w.tracks.map} events={{ idle: (is) => (idle = is) }} />{/if}
  </div>
</div>

<style>
  ol {
    margin: var(--s16) calc(-1 * var(--s24));
  }

  a:not(.button) {
    display: flex;
    justify-content: space-between;
    gap: var(--s16);
    padding: var(--s8) var(--s24);
  }

  a:not(.button):hover,
  a:not(.button):focus-visible {
    background: var(--press);
  }

  @media (max-width: 700px) {
    ol {
      margin: var(--s16) -20px;
    }

    a:not(.button) {
      padding: var(--s8) 20px;
    }
  }
</style>
