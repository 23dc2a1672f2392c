<script lang="ts">
  import ChecklistBar from '../checklist/ChecklistBar.svelte'
  import EntryLife from '../life/EntryLife.svelte'
  import TownLife from '../life/TownLife.svelte'
  import TrackLife from '../life/TrackLife.svelte'
  import { devices } from '../state/devices.svelte'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import LifePage from './LifePage.svelte'
  import StartPage from './StartPage.svelte'

  /** So few days open into their hours. */
  const FEW_DAYS = 14
  const life = $derived(lake.history)
  const known = $derived(life?.nightsIn(life.all) ?? [])
  const isShort = $derived((life?.days ?? 0) <= FEW_DAYS && !life?.overview.other_days?.length)
  const view = $derived.by(() => {
    if (life?.hasTimeline && (isShort || known.length === 1)) return 'town'
    if (life && (life.hasTimeline || known.length > 1)) return 'life'
    if (!lake.summary) return undefined
    if (imports.active.length) return 'start'
    if (lake.hasOnlyPoints || devices.here) return 'track'
    return lake.summary.fixes === 0 && !lake.isEmpty ? 'entries' : 'start'
  })
</script>

<div class="home">
  <!-- The start page has the whole checklist, and who only tries the sample data has nothing to set up yet. -->
  {#if view && view !== 'start' && !lake.summary?.sample}<ChecklistBar />{/if}
  <div class="view">
    {#if life && view === 'town'}<TownLife {life} {isShort} />
    {:else if life && view === 'life'}<LifePage {life} />
    {:else if view === 'track'}<TrackLife />
    {:else if view === 'entries'}<EntryLife />
    {:else if view}<StartPage />{/if}
  </div>
</div>

<style>
  .home {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }

  .view {
    position: relative;
    grid-row: 2;
  }
</style>
