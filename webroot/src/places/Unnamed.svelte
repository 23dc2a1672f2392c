<script lang="ts">
  import MapPin from '@lucide/svelte/icons/map-pin'
  import * as api from '../api/lake'
  import type { Place } from '../api/types'
  import { correct } from '../state/corrections.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import NameSuggestions from './NameSuggestions.svelte'

  /** Places that nobody has named, so that one can name them in one go. `onpoint`: the place that is being named. */
  let { onpoint }: { onpoint: (place: Place) => void } = $props()

  let unnamed = $state.raw<Place[]>([])
  let current = $state('')
  let isOpen = $state(false)
  let names = $state<Record<string, string>>({})

  $effect(() => {
    void lake.dataVersion
    api.unnamed().then((found) => (unnamed = found), (e: unknown) => lake.report(e))
  })

  async function save(e: SubmitEvent) {
    e.preventDefault()
    const named = unnamed.filter((p) => names[p.id]?.trim())
    if (!named.length || (await correct(named.map((p) => ({ kind: 'name-place', lon: p.lon, lat: p.lat, name: names[p.id]?.trim() })), w.places.named(named.length)))) isOpen = false
  }
</script>

{#if unnamed.length}
  <section class="card">
    <p class="note"><MapPin size={20} strokeWidth={1.75} aria-hidden="true" /><span>{w.places.unnamed(unnamed.length)}{#if !isOpen}<br /><button class="link" onclick={() => (isOpen = true)}>{w.places.name}</button>{/if}</span></p>
    {#if isOpen}
      <form onsubmit={save}>
        {#each unnamed as p (p.id)}
          <label><span>{p.name} <span class="dim">{p.street && p.name.startsWith(p.street) ? `${p.town}, ` : ''}{w.places.visits(p.visits)}</span></span><input class="input" bind:value={names[p.id]} maxlength="200" aria-label={w.places.nameLabel} onfocus={() => { current = p.id; onpoint(p) }} /></label>
          {#if current === p.id}<NameSuggestions place={p} onsaved={() => (current = '')} />{/if}
        {/each}
        <div class="actions"><button class="button primary">{w.save}</button><button type="button" class="button plain" onclick={() => (isOpen = false)}>{w.cancel}</button></div>
      </form>
    {/if}
  </section>
{/if}

<style>
  section {
    margin-top: var(--s12);
    padding: var(--s12) var(--s16);
  }

  label {
    display: grid;
    gap: var(--s4);
    margin-top: var(--s12);
  }
</style>
