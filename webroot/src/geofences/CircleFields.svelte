<script lang="ts">
  import type { Circle } from '../api/geofences'
  import { w } from '../words'

  interface Props {
    circle: Circle | undefined
    /** The limits of the radius and its value without a circle, in metres. */
    limits: { min: number; max: number; usual?: number }
    /** Set if the centre cannot be changed. */
    isFixed?: boolean
    /** Called with the typed circle once all of its fields are valid. */
    onchange: (circle: Circle) => void
  }
  /** The centre and radius of a circle as numbers. */
  let { circle, limits, isFixed = false, onchange }: Props = $props()
  const s = w.geofences.form
  let lat = $derived(circle?.lat ?? null)
  let lon = $derived(circle?.lon ?? null)
  let radius = $derived(circle?.radius ?? limits.usual ?? null)

  function take(fields: HTMLElement) {
    if (lat !== null && lon !== null && radius !== null && !fields.querySelector(':invalid')) onchange({ shape: 'circle', lon, lat, radius })
  }
</script>

<div oninput={(e) => take(e.currentTarget)}>
  {#if !isFixed}
    <label><span class="small dim">{s.lat}</span><input class="input" type="number" min="-90" max="90" step="any" bind:value={lat} required /></label>
    <label><span class="small dim">{s.lon}</span><input class="input" type="number" min="-180" max="180" step="any" bind:value={lon} required /></label>
  {/if}
  <label><span class="small dim">{s.radius}</span><input class="input" type="number" min={limits.min} max={limits.max} step="any" bind:value={radius} required /></label>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    align-items: end;
    gap: var(--s8);
  }
</style>
