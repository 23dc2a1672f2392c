<script lang="ts">
  import type { LiveDevice, Position } from '../api/devices'
  import { ago } from '../logic/live'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, type Scene } from '../map/scene'
  import { devices } from '../state/devices.svelte'
  import { look } from '../state/look.svelte'
  import { w } from '../words'

  /** The last position of a device on a small map, and in words. */
  let { device, position }: { device: LiveDevice; position: Position } = $props()
  /** So far out, the map of the world has something to show without streets. */
  const ZOOM = 9
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, names: true, tiles: { show: 'ways', url: `${location.origin}/api/ways/{z}/{x}/{y}.mvt`, faint: false } })
  const told = $derived([position.town || w.atSea, position.accuracy && w.live.within(position.accuracy), ago(position.time, devices.now)])
</script>

<figure>
  <div><MapView {scene} start={{ lon: position.lon, lat: position.lat, zoom: ZOOM }} subject={device.id} dots={[{ id: device.id, position, ...(!device.own && { name: device.name }) }]} label={w.live.map} /></div>
  <figcaption class="dim">{told.filter(Boolean).join(', ')}.</figcaption>
</figure>

<style>
  div {
    position: relative;
    height: 216px;
    margin-bottom: var(--s12);
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r);
  }
</style>
