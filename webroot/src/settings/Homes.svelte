<script lang="ts">
  import type { Overview } from '../api/types'
  import { dismissHome, type HomePeriod } from '../logic/homes'
  import Town from '../parts/Town.svelte'
  import { correct } from '../state/corrections.svelte'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { w } from '../words'
  import { dayOf, dayRange, longDay } from '../words/format'
  import HomeDialog from './HomeDialog.svelte'
  import Section from './Section.svelte'

  /** Lists the homes, and lets the user set, change and dismiss them. */
  type Home = Overview['homes'][number]
  const s = w.lifeEdits
  const life = $derived(lake.life)
  let edited = $state.raw<{ home: HomePeriod | undefined }>()

  const isCurrent = (home: Home) => dayOf(home.to) === life?.lastLocated
  const formatPeriod = (home: Home) => (isCurrent(home) ? s.since(longDay(dayOf(home.from))) : dayRange(dayOf(home.from), dayOf(home.to)))
  const toPeriod = ({ lon = 0, lat = 0, from, to }: Home): HomePeriod => ({ lon, lat, first_day: from, last_day: dayOf(to) >= (life?.lastLocated ?? Infinity) ? '' : to })
  const homes = $derived(life?.overview.homes.map(toPeriod) ?? [])

  async function open(home?: Home) {
    await places.load()
    edited = { home: home && { ...toPeriod(home), ...(!isCurrent(home) && { last_day: home.to }) } }
  }
</script>

<Section title={w.settings.homes} items={life === undefined ? undefined : (life?.overview.homes ?? [])} none={w.settings.homesNone}>
  {#snippet row(home)}
    {const { name, hue } = $derived(life?.towns[home.town] ?? { name: '', hue: 0 })}
    <span data-testid="home"><Town {name} {hue} /> <span class="dim num">{formatPeriod(home)}</span></span>
    {#if home.lon !== undefined}
      <span class="edits">
        <button class="link" aria-label="{s.change}: {name}, {formatPeriod(home)}" onclick={() => open(home)}>{s.change}</button>
        <button class="link" aria-label="{s.notHome}: {name}, {formatPeriod(home)}" onclick={() => correct([dismissHome(toPeriod(home), homes)], s.homeDismissed)}>{s.notHome}</button>
      </span>
    {/if}
  {/snippet}
  {#if life}<p class="line"><button class="link" onclick={() => open()}>{s.setHome}</button></p>{/if}
</Section>
{#if edited}<HomeDialog home={edited.home} {homes} onclose={() => (edited = undefined)} />{/if}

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
