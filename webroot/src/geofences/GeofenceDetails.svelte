<script lang="ts">
  import type { Geofence } from '../api/geofences'
  import { distanceText } from '../words/format'
  import { partsOf, shapeKey } from '../logic/geofences'
  import { when } from '../logic/live'
  import { devices } from '../state/devices.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import VisitHistory from './VisitHistory.svelte'

  /** One geofence: its shape in words, who is inside, and its history. */
  let { geofence, onedit, ondelete }: { geofence: Geofence; onedit: () => void; ondelete: () => void } = $props()
  const s = w.geofences

  const parts = $derived(partsOf(geofence))
  const description = $derived(geofence.shape === 'circle' ? s.circle(distanceText(geofence.radius)) : s.polygon(parts.length, parts.flat().length - parts.length))
  /** The list is polled, but the history is only computed again for another shape. */
  const historyKey = $derived(geofence.id + shapeKey(geofence))
</script>

<p class="above">
  <a class="link" href="#/geofences">{s.all}</a>
  <span class="tools"><button class="link" onclick={onedit}>{s.edit}</button><button class="link" onclick={ondelete}>{s.delete}</button></span>
</p>
<h1><bdi>{geofence.name}</bdi></h1>
<p class="dim">{description}</p>
<p class="small dim">{s.id} <code>{geofence.id}</code></p>
<h2>{s.inside}</h2>
<ul data-testid="inside">
  {#each geofence.inside as { device, name, since } (device)}
    <li><a class="link" href={href('devices', device)}><bdi>{name}</bdi></a> <span class="dim">{since ? s.since(when(since, devices.now)) : s.sinceDrawn}</span></li>
  {:else}<li class="dim">{s.nobody}</li>{/each}
</ul>
{#key historyKey}<VisitHistory id={geofence.id} />{/key}

<style>
  h1,
  p,
  li {
    overflow-wrap: anywhere;
  }

  h1 {
    margin-bottom: var(--s8);
  }

  h2 {
    margin: var(--s24) 0 var(--s4);
  }

  .tools {
    display: flex;
    gap: var(--s16);
  }
</style>
