<script lang="ts">
  import * as api from '../api/family'
  import MemberPins from '../family/MemberPins.svelte'
  import MemberRow from '../family/MemberRow.svelte'
  import SharingForm from '../family/SharingForm.svelte'
  import { hueOf } from '../logic/family'
  import { boundsOf, including, viewOf } from '../logic/geo'
  import { lonLat } from '../logic/live'
  import MapView from '../map/MapView.svelte'
  import { type Disc, EMPTY_SCENE, type Scene } from '../map/scene'
  import Sheet from '../parts/Sheet.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { Polled } from '../state/polled.svelte'
  import { streets } from '../state/streets.svelte'
  import { hasStreets } from '../streets/maps'
  import { w } from '../words'

  /** Where the members who share their position are now. */
  const s = w.family
  const POLL_INTERVAL = 4000
  /** Positions that the server has not confirmed for so long are hidden, because a member may have opted out. */
  const CONFIRMED_FOR = 10_000
  /** The greatest zoom at which the map opens. Without streets, only towns and coasts show where somebody is. */
  const [STREET_ZOOM, TOWN_ZOOM] = [14, 10]
  const family = new Polled(read, POLL_INTERVAL)
  let isExpired = $state(false)
  /** The member whom the map follows, and the number of clicks so far, each of which centres the map again. */
  let followed = $state.raw({ account: 0, clicks: 0 })
  let width = $state(0)
  let mapWidth = $state(0)
  let height = $state(0)
  let idle = $state(false)

  function read(): Promise<api.Family> {
    const timeout = AbortSignal.timeout(CONFIRMED_FOR)
    return api.read(timeout).catch((e: unknown) => Promise.reject(timeout.aborted ? new Error(w.noAnswer) : e))
  }

  $effect(() => family.poll())
  $effect(() => {
    isExpired = false
    const timer = family.receivedAt ? setTimeout(() => (isExpired = true), CONFIRMED_FOR) : undefined
    return () => clearTimeout(timer)
  })

  const isCurrent = $derived(!family.error && !isExpired)
  const known = $derived(family.latest?.members ?? [])
  const members = $derived(isCurrent ? known : [])
  const located = $derived(members.filter((member): member is api.LocatedMember => !!member.position))
  /** A disc displaces the map's own name of its town, so the first one in each town carries that name. */
  const discs = $derived(located.map(({ account, town, position }, rank): Disc =>
    ({ id: String(account), at: lonLat(position), radius: 4, colour: `--town${hueOf(account)}`, name: located.findIndex((other) => other.town === town) === rank ? town : '', rank })))

  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, names: true, discs })
  const padding = $derived({ top: 72, right: 80, bottom: width <= 700 ? Math.round(height * 0.56) + 60 : 80, left: 80 })
  const start = $derived.by(() => {
    const one = known.find((m) => m.account === followed.account)?.position
    const bounds = one ? including(undefined, lonLat(one)) : boundsOf(known.flatMap((m) => (m.position ? [lonLat(m.position)] : [])))
    if (!bounds) return { lon: 10, lat: 30, zoom: 1 }
    return viewOf(bounds, mapWidth || width, height, padding, hasStreets(streets.all, [bounds[0], bounds[1]]) ? STREET_ZOOM : TOWN_ZOOM)
  })
  const follow = (account: number) => (followed = { account, clicks: followed.clicks + 1 })
</script>

<svelte:document onvisibilitychange={() => document.hidden || family.load()} />

<div class="with-map" bind:clientWidth={width} bind:clientHeight={height} data-idle={idle && !!family.latest}>
  <Sheet label={w.pages.family}>
    <p class="above">
      <span>{members.length ? s.count(members.length) : ''}</span>
      {#if located.length > 1}<button class="link" onclick={() => follow(0)}>{s.showAll}</button>{/if}
    </p>
    <h1>{w.pages.family}</h1>
    {#if family.error || (isExpired && known.length)}<p role="alert">{family.error} {known.length ? s.hidden : ''}</p>{/if}
    {#if family.latest}
      {#if !family.latest.sharing}<p class="lead">{s.intro}</p>{/if}
      {#if members.length}<ul class="rows">{#each members as member (member.account)}<MemberRow {member} onshow={() => follow(member.account)} />{/each}</ul>{/if}
      {#if members.length === 1}
        <p class="dim">{s.alone} {#if lake.isOwner}<a class="link" href="#/accounts">{s.invite}</a>{/if}</p>
      {/if}
      <SharingForm current={family.latest} onchanged={(changed) => family.set(changed)} />
    {/if}
  </Sheet>
  <div class="map-side" bind:clientWidth={mapWidth}>
    {#if width && family.latest}
      <MapView {scene} {start} subject="{followed.clicks} {family.latest.sharing}" label={s.map} events={{ idle: (is) => (idle = is) }}>
        {#snippet overlay(view)}<MemberPins members={located} {view} />{/snippet}
      </MapView>
    {/if}
  </div>
</div>

<style>
  h1 {
    margin-bottom: var(--s8);
  }
</style>
