<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus'
  import type { Zone } from '../api/privacy-zones'
  import { distanceText } from '../words/format'
  import Switch from '../parts/Switch.svelte'
  import { places } from '../state/places.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import { zoneName } from './zones'

  /** All privacy zones, each with its switch, and the button that adds one. */
  let { all, onadd, onswitch }: { all: Zone[]; onadd: () => void; onswitch: (zone: Zone) => void } = $props()
  const s = w.sharing.zones
</script>

<p class="above"><a class="link" href="#/sharing">{w.pages.sharing}</a><span>{all.length ? s.count(all.filter((zone) => zone.enabled).length, all.length) : ''}</span></p>
<h1>{w.pages.zones}</h1>
<p>{all.length ? s.lead : s.none}</p>
<div class="actions"><button class="button primary" onclick={onadd}><Plus size={18} strokeWidth={1.75} aria-hidden="true" />{s.add}</button><span class="small dim">{s.addHint}</span></div>
{#if all.length}
  <ul class="rows">
    {#each all as zone (zone.id)}
      {const name = $derived(zoneName(zone, places.all))}
      <li data-testid="zone">
        <a href={href('zones', zone.id)}><bdi>{name}</bdi><span class="small dim">{zone.home ? `${s.home} · ` : ''}{zone.enabled ? s.radius(distanceText(zone.radius)) : s.off}</span></a>
        <Switch name={s.hide(name)} hideName on={zone.enabled} onswitch={() => onswitch(zone)} />
      </li>
    {/each}
  </ul>
{/if}

<style>
  h1 {
    margin-bottom: var(--s8);
  }

  .actions {
    align-items: center;
    margin-bottom: var(--s8);
  }

  li {
    display: flex;
    gap: var(--s8);
  }

  li a {
    display: grid;
    flex: 1;
    margin-inline-start: calc(-1 * var(--s8));
    padding: var(--s8);
    overflow-wrap: anywhere;
  }

  li a:is(:hover, :focus-visible) {
    background: var(--press);
  }
</style>
