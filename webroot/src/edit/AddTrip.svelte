<script lang="ts">
  import { findTripName } from '../logic/editing'
  import { FormDraft } from '../state/form-draft.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { dayOf } from '../words/format'
  import EditDialog from './EditDialog.svelte'

  /** Makes some days a trip. */
  const s = w.lifeEdits
  let isOpen = $state(false)
  const draft = new FormDraft('add-trip', () => ({ name: '', first: '', last: '', trips: lake.life?.trips.map(({ from, to, name = '' }) => ({ from, to, name })) ?? [] }), {
    context: ['trips'],
    read: ({ name }): object => ({ trips: [{ from: dayOf(form.first), to: dayOf(form.last), name }] }),
  })
  const form = draft.values
  const replacedName = (trips: typeof form.trips) => findTripName(trips, dayOf(form.first), dayOf(form.last))
  const corrections = $derived([{ kind: 'add-trip' as const, first_day: form.first, last_day: form.last, name: form.name.trim(), seen: { name: replacedName(form.trips) } }])
</script>

<p><button class="link" onclick={() => (isOpen = true)}>{s.add}</button></p>
{#if isOpen}
  <EditDialog title={s.add} hint={s.addHint} {draft} {corrections} done={s.added} describe={({ name, trips }, isSaved) => (isSaved ? replacedName(trips) : name)} explain={({ code }) => (code === 'trip-without-data' ? s.noData : undefined)} onclose={() => (isOpen = false)}>
    <label><span class="small dim">{s.title}</span><input class="input" maxlength="200" bind:value={form.name} /></label>
    <label><span class="small dim">{s.first}</span><input class="input" type="date" min="1900-01-01" max="2100-12-31" required bind:value={form.first} /></label>
    <label><span class="small dim">{s.last}</span><input class="input" type="date" min={form.first} max="2100-12-31" required bind:value={form.last} /></label>
  </EditDialog>
{/if}
