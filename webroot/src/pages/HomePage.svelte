<script lang="ts">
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
</script>

{#if life?.hasTimeline && (isShort || known.length === 1)}<TownLife {life} {isShort} />
{:else if life && (life.hasTimeline || known.length > 1)}<LifePage {life} />
{:else if (lake.hasOnlyPoints || (lake.summary && devices.here)) && !imports.active.length}<TrackLife />
{:else if lake.summary?.fixes === 0 && !lake.isEmpty && !imports.active.length}<EntryLife />
{:else if lake.summary}<StartPage />{/if}
