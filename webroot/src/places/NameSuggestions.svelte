<script lang="ts">
  import { errorText } from '../api/http'
  import { suggestNames } from '../api/place-names'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { distanceText } from '../words/format'
  import { formatCategory } from './categories'
  import type { PlaceName } from './place-name'

  /** Offers names for a place. One click saves the name and its category. */
  const { place, onchoose }: { place: { id: string }; onchoose: (chosen: PlaceName) => Promise<unknown> } = $props()

  const id = $derived(place.id)
  const suggestions = $derived(suggestNames(id))
  let isBusy = $state(false)

  async function save(name: string, category = ''): Promise<void> {
    isBusy = true
    await onchoose({ name, category })
    isBusy = false
  }
</script>

<div role="group" aria-label={w.placeNames.suggestions} data-testid="name-suggestions">
  {#await suggestions}
    <p class="dim small" role="status">{w.placeNames.searching}</p>
  {:then found}
    {#each found.appointments as { name } (name)}
      <button type="button" disabled={isBusy} onclick={() => save(name, found.venues.find((venue) => venue.name === name)?.category)}>
        <span>{name} <span class="dim small">{w.placeNames.calendar}</span></span>
      </button>
    {/each}
    {#each found.venues as { name, category, metres } (name)}
      <button type="button" disabled={isBusy} onclick={() => save(name, category)}>
        <span>{name} <span class="dim small">{formatCategory(category)}</span></span><span class="dim num">{distanceText(metres)}</span>
      </button>
    {:else}
      <p class="dim small">
        {found.problem ?? (found.hasMap ? w.placeNames.noVenues : w.placeNames.noMap)}
        {#if !found.hasMap && lake.isOwner}<a class="link" href="#/settings/streets">{w.map.addStreets}</a>{/if}
      </p>
    {/each}
  {:catch error}
    <p class="wrong" role="alert">{errorText(error)}</p>
  {/await}
</div>

<style>
  div {
    margin-top: var(--s12);
  }

  button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s12);
    width: 100%;
    min-height: var(--control);
    padding: var(--s4);
    border: 0;
    border-top: 1px solid var(--line);
    background: none;
    cursor: pointer;
    text-align: start;
    overflow-wrap: anywhere;
  }

  button:hover {
    background: var(--press);
  }

  .num {
    flex: none;
  }
</style>
