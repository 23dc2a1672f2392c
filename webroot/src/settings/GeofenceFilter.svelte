<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import type { Geofence } from '../api/geofences'
  import { w } from '../words'

  /** Chooses the IDs of the geofences that a webhook is limited to. With none, it gets the events of all. */
  let { geofences, chosen = $bindable() }: { geofences: Geofence[]; chosen: string[] } = $props()
  const s = w.settings.webhooks

  function add(select: HTMLSelectElement) {
    if (select.value) chosen = [...chosen, select.value]
    select.value = ''
  }
</script>

{#if geofences.length}
  <label>
    <span class="small dim">{s.geofences}</span>
    <select class="input" onchange={(e) => add(e.currentTarget)}>
      <option value="">{chosen.length ? s.anotherGeofence : s.everyGeofence}</option>
      {#each geofences.filter((g) => !chosen.includes(g.id)) as g (g.id)}<option value={g.id}>{g.name}</option>{/each}
    </select>
  </label>
  {#if chosen.length}
    <p class="actions">
      {#each geofences.filter((g) => chosen.includes(g.id)) as { id, name } (id)}
        <button type="button" class="chip on" aria-label="{s.remove}: {name}" onclick={() => (chosen = chosen.filter((other) => other !== id))}><bdi>{name}</bdi><X size={16} aria-hidden="true" /></button>
      {/each}
    </p>
  {/if}
{:else}
  <p class="dim">{s.noGeofences} <a class="link" href="#/geofences">{s.createGeofence}</a></p>
{/if}

<style>
  .actions {
    margin: 0;
  }

  .chip {
    max-width: 100%;
  }

  bdi {
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
