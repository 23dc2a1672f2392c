<script lang="ts">
  import { untrack } from 'svelte'
  import Switch from '../parts/Switch.svelte'
  import { w } from '../words'
  import type { LinkDraft } from './link-draft.svelte'

  /** The places of a link, each with a switch. Those where the user often sleeps come first. */
  let { draft }: { draft: LinkDraft } = $props()
  const s = w.sharing.places
  const id = $props.id()

  const places = $derived([...draft.places].sort((a, b) => Number(b.often_slept_at) - Number(a.often_slept_at)))
  /** The places that only a neighbour hides, as of the last check. */
  let covered = $state.raw<string[]>([])
  $effect(() => {
    covered = draft.places.filter((place) => place.hidden && !untrack(() => draft.hides(place))).map((place) => place.id)
  })
</script>

<div role="group" aria-labelledby={id} data-testid="share-places">
  <p class="small dim" {id}>{s.shown(places.filter((place) => !place.hidden).length, places.length)}</p>
  <ul>
    {#each places as place (place.id)}
      {const name = $derived(w.placeName(place.name) || place.town || s.unnamed)}
      {const notes = $derived([!name.includes(place.town) && place.town, place.often_slept_at && s.oftenSlept, covered.includes(place.id) && s.covered])}
      <li>
        <p>
          <bdi class={{ dim: place.hidden }}>{name}</bdi>
          <span class="small dim" id="{id}-{place.id}">{notes.filter(Boolean).join(' · ')}</span>
        </p>
        <Switch name={s.show(name)} hideName describedby="{id}-{place.id}" on={!draft.hides(place)} onswitch={(on) => draft.setHidden(place, !on)} />
      </li>
    {/each}
  </ul>
  <p class="small dim">{s.hint}</p>
</div>

<style>
  ul {
    max-height: 176px;
    margin: var(--s4) 0;
    padding: 0 var(--s12);
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--r);
  }

  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s12);
    padding: var(--s4) 0;
    overflow-wrap: anywhere;
  }

  span {
    display: block;
  }
</style>
