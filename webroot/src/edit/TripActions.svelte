<script lang="ts">
  import type { Life, Trip } from '../logic/life'
  import { tripTitle } from '../logic/titles'
  import Export from '../settings/Export.svelte'
  import { correct } from '../state/corrections.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { dayRange, isoOf } from '../words/format'
  import EditDialog from './EditDialog.svelte'

  /** Renames a trip, merges it with a neighbour, dismisses it or exports it. */
  let { life, trip }: { life: Life; trip: Trip } = $props()
  const s = w.lifeEdits
  let shown = $state<'rename' | 'merge' | undefined>()
  let isExporting = $state(false)
  const from = $derived(trip.from)
  const renaming = $derived(new FormDraft(`trip-name:${from}`, () => ({ name: trip.name ?? '' })))
  const merging = $derived(new FormDraft(`trip-merge:${from}`, () => ({ choice: 0 })))

  const countDaysTo = (other: Trip) => Math.max(other.from - trip.to, trip.from - other.to)
  const neighbours = $derived([-1, 1].flatMap((step) => life.trips[life.trips.indexOf(trip) + step] ?? []).sort((a, b) => countDaysTo(a) - countDaysTo(b)))
  const spanDays = (other = trip) => ({ first_day: isoOf(Math.min(trip.from, other.from)), last_day: isoOf(Math.max(trip.to, other.to)) })
  const onclose = () => (shown = undefined)

  function dismiss() {
    void correct([{ kind: 'dismiss-trip', ...spanDays() }], s.dismissed)
    router.navigate({ page: 'trips' })
  }
</script>

<p>
  <button class="link" onclick={() => (shown = 'rename')}>{s.rename}</button>
  {#if neighbours.length}<button class="link" onclick={() => (shown = 'merge')}>{s.merge}</button>{/if}
  <button class="link" onclick={dismiss}>{s.dismiss}</button>
  <button class="link" aria-haspopup="dialog" onclick={() => (isExporting = true)}>{w.settings.exportTrip}</button>
</p>
{#if isExporting}<Export bind:open={isExporting} trip={isoOf(trip.from)} />{/if}
{#if shown === 'rename'}
  <EditDialog title={s.rename} hint={s.titleHint} draft={renaming} corrections={renaming.isChanged ? [{ kind: 'name-trip', ...spanDays(), name: renaming.values.name.trim(), seen: { ...renaming.seen } }] : []} done={s.renamed} {onclose}>
    <label><span class="small dim">{s.title}</span><input class="input" maxlength="200" bind:value={renaming.values.name} /></label>
  </EditDialog>
{:else if shown === 'merge'}
  <EditDialog title={s.merge} hint={s.mergeHint} draft={merging} corrections={[{ kind: 'merge-trips', ...spanDays(neighbours[merging.values.choice]) }]} done={s.merged} {onclose}>
    <label>
      <span class="small dim">{s.mergeWith}</span>
      <select class="input" bind:value={merging.values.choice}>
        {#each neighbours as other, i (i)}<option value={i}>{tripTitle(life, other)}, {dayRange(other.from, other.to)}</option>{/each}
      </select>
    </label>
  </EditDialog>
{/if}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4) var(--s16);
    margin: var(--s8) 0;
  }
</style>
