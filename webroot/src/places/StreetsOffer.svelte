<script lang="ts">
  import MapIcon from '@lucide/svelte/icons/map'
  import X from '@lucide/svelte/icons/x'
  import type { LonLat } from '../logic/geo'
  import StreetsPreset from '../settings/StreetsPreset.svelte'
  import { lake } from '../state/lake.svelte'
  import { hasStreets } from '../streets/maps'
  import { streets } from '../state/streets.svelte'
  import { w } from '../words'

  /** Offers streets where they are missing. Closed, it does not come back in this browser. */
  let { at, zoom }: { at: LonLat; zoom: number } = $props()

  const KEY = 'lake-streets-offer'
  const NEAR = 11
  let isClosed = $state(localStorage.getItem(KEY) === 'closed')

  function close() {
    localStorage.setItem(KEY, 'closed')
    isClosed = true
  }
</script>

{#if !isClosed && zoom >= NEAR && streets.loaded && !hasStreets(streets.all, at)}
  <section class="card" data-testid="no-streets">
    <MapIcon size={20} strokeWidth={1.75} aria-hidden="true" />
    <div>
      <p>{w.map.noStreets} <a class="link" href="#/settings/streets">{w.map.addStreets}</a></p>
      {#if lake.isOwner}<StreetsPreset />{/if}
    </div>
    <button class="button plain icon tool" aria-label={w.close} onclick={close}><X size={18} /></button>
  </section>
{/if}

<style>
  section {
    display: flex;
    align-items: start;
    max-width: min(480px, 100vw - 24px);
    gap: var(--s12);
    padding: var(--s4) var(--s4) var(--s4) var(--s16);
  }

  section > :global(svg) {
    flex: none;
    margin-top: 10px;
  }

  p {
    padding-top: var(--s8);
  }

  @media (max-width: 700px) {
    section > :global(svg) {
      display: none;
    }
  }
</style>
