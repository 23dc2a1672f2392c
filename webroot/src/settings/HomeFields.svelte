<script lang="ts">
  import type { Home } from '../api/accounts'
  import { namedCountries } from '../logic/regions'
  import { w } from '../words'

  /** The fields of a form for a member's home: a country or a position. */
  let { required }: { required: boolean } = $props()
  const s = w.accounts.home
  const uid = $props.id()
  const POSITION = 'position'
  let choice = $state('')
  let lat = $state<number>()
  let lon = $state<number>()

  /** What was entered, once the form is valid. */
  export function value(): Home | undefined {
    if (choice !== POSITION) return choice ? { country: choice } : undefined
    return lat === undefined || lon === undefined ? undefined : { lat, lon }
  }

  export function clear(): void {
    choice = ''
    lat = lon = undefined
  }
</script>

<div>
  <select class="input" aria-label={s.label} aria-describedby="{uid}-hint" bind:value={choice} {required}>
    <option value="">{required ? s.choose : s.none}</option>
    <option value={POSITION}>{s.position}</option>
    <optgroup label={s.countries}>
      {#each namedCountries() as { code, name } (code)}<option value={code}>{name}</option>{/each}
    </optgroup>
  </select>
  {#if choice === POSITION}
    <label><span class="small dim">{s.lat}</span><input class="input" type="number" min="-90" max="90" step="any" bind:value={lat} required /></label>
    <label><span class="small dim">{s.lon}</span><input class="input" type="number" min="-180" max="180" step="any" bind:value={lon} required /></label>
  {/if}
  <p class="small dim" id="{uid}-hint">{required ? s.decides : s.optional}</p>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s8);
    width: 100%;
  }

  select,
  p {
    grid-column: 1 / -1;
  }
</style>
