<script lang="ts">
  import type { Correction, Overview } from '../api/types'
  import EditDialog from '../edit/EditDialog.svelte'
  import PlaceField, { type Chosen, coordinates } from '../edit/PlaceField.svelte'
  import Town from '../parts/Town.svelte'
  import { correct } from '../state/corrections.svelte'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { w } from '../words'
  import { dayOf, dayRange, longDay } from '../words/format'
  import Section from './Section.svelte'

  /** Lists the homes, and lets the user set, change and dismiss them. */
  type Home = Overview['homes'][number]
  const s = w.lifeEdits
  const life = $derived(lake.life)
  let isOpen = $state(false)
  let replaced = $state.raw<Correction[]>([])
  let chosen = $state.raw<Chosen | undefined>()
  let text = $state('')
  let first = $state('')
  let last = $state('')

  const isCurrent = (home: Home) => dayOf(home.to) === life?.lastLocated
  const formatPeriod = (home: Home) => (isCurrent(home) ? s.since(longDay(dayOf(home.from))) : dayRange(dayOf(home.from), dayOf(home.to)))
  const buildDismissal = (home: Home): Correction => ({ kind: 'dismiss-home', lon: home.lon ?? 0, lat: home.lat ?? 0, first_day: home.from, ...(!isCurrent(home) && { last_day: home.to }) })
  const corrections = $derived<Correction[]>(chosen ? [...replaced, { kind: 'set-home', lon: chosen.at[0], lat: chosen.at[1], first_day: first, ...(last && { last_day: last }) }] : [])

  async function open(home?: Home) {
    await places.load()
    replaced = home ? [buildDismissal(home)] : []
    chosen = home && coordinates([home.lon ?? 0, home.lat ?? 0])
    text = places.all?.find((place) => place.id === home?.place)?.name ?? chosen?.name ?? ''
    first = home?.from ?? ''
    last = home && !isCurrent(home) ? home.to : ''
    isOpen = true
  }
</script>

<Section title={w.settings.homes} items={life === undefined ? undefined : (life?.overview.homes ?? [])} none={w.settings.homesNone}>
  {#snippet row(home)}
    {const { name, hue } = $derived(life?.towns[home.town] ?? { name: '', hue: 0 })}
    <span data-testid="home"><Town {name} {hue} /> <span class="dim num">{formatPeriod(home)}</span></span>
    {#if home.lon !== undefined}
      <span class="edits">
        <button class="link" aria-label="{s.change}: {name}, {formatPeriod(home)}" onclick={() => open(home)}>{s.change}</button>
        <button class="link" aria-label="{s.notHome}: {name}, {formatPeriod(home)}" onclick={() => correct([buildDismissal(home)], s.homeDismissed)}>{s.notHome}</button>
      </span>
    {/if}
  {/snippet}
  {#if life}<p class="line"><button class="link" onclick={() => open()}>{s.setHome}</button></p>{/if}
</Section>
{#if isOpen}
  <EditDialog title={s.setHome} hint={s.homeHint} {corrections} done={s.homeSaved} onclose={() => (isOpen = false)}>
    <PlaceField label={s.place} placeholder="" help={s.placeHint} bind:text bind:value={chosen} active onfocus={() => undefined} testid="home-place" />
    <label><span class="small dim">{s.first}</span><input class="input" type="date" min="1900-01-01" max="2100-12-31" required bind:value={first} /></label>
    <label><span class="small dim">{s.last}</span><input class="input" type="date" min={first} max="2100-12-31" bind:value={last} /></label>
  </EditDialog>
{/if}

<style>
  .num {
    display: inline-block;
  }

  .edits {
    display: flex;
    flex: none;
    gap: var(--s16);
  }
</style>
