<script lang="ts" module>
  import type { LonLat } from '../logic/geo'

  /** A position that the user chose, and what to call it. */
  export interface Chosen {
    at: LonLat
    name: string
  }

  export const coordinates = (at: LonLat): Chosen => ({ at, name: `${at[1].toFixed(5)}, ${at[0].toFixed(5)}` })
</script>

<script lang="ts">
  import { coordinatesIn } from '../logic/editing'
  import { matches } from '../logic/search'
  import { places } from '../state/places.svelte'
  import { w } from '../words'

  interface Props {
    label: string
    placeholder: string
    /** What is typed. The field is invalid while it has text but no value. */
    text: string
    value: Chosen | undefined
    /** Whether suggestions are shown and a click on the map fills this field. */
    active: boolean
    onfocus: () => void
    testid: string
    help?: string
  }
  /** Chooses a known place by name, or a position by its coordinates. */
  let { label, placeholder, text = $bindable(), value = $bindable(), active, onfocus, testid, help = w.edit.add.placeHelp }: Props = $props()

  const MOST = 4
  let input: HTMLInputElement
  const suggestions = $derived(active && !value ? (places.all ?? []).filter((p) => !text.trim() || matches(p.name, text)).slice(0, MOST) : [])

  function typed(typedText: string) {
    const at = coordinatesIn(typedText)
    text = typedText
    value = at && coordinates(at)
  }
  function choose(chosen: Chosen) {
    value = chosen
    text = chosen.name
    input.focus()
  }
</script>

<label><span class="small dim">{label}</span><input class="input" bind:this={input} value={text} oninput={(e) => typed(e.currentTarget.value)} {placeholder} {onfocus} autocomplete="off" data-testid={testid} /></label>
{#if active && !value}
  <div class="menu">
    {#each suggestions as place (place.id)}
      <button type="button" onclick={() => choose({ at: [place.lon, place.lat], name: place.name })}><span>{place.name} <span class="dim">{w.places.visits(place.visits)}</span></span></button>
    {/each}
  </div>
  <p class="small dim">{help}</p>
{/if}

<style>
  label {
    display: block;
    margin-top: var(--s8);
  }

  .menu {
    margin: var(--s4) 0;
  }
</style>
