<script lang="ts">
  import { untrack } from 'svelte'
  import type { Correction } from '../api/types'
  import { instantOf, wallClock } from '../logic/editing'
  import { locale } from '../words/locale'
  import { MODE_CHOICES } from '../logic/story'
  import { modeName } from '../logic/titles'
  import Choice from '../parts/Choice.svelte'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { saveCorrections } from '../state/corrections.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { places } from '../state/places.svelte'
  import { w } from '../words'
  import type { DayEditor } from './editor.svelte'
  import PlaceField, { type Chosen, coordinates } from './PlaceField.svelte'

  interface Props {
    editor: DayEditor
    /** The suggested period, in UTC milliseconds. */
    from: number
    to: number
    zone: string
  }
  /** Adds a stay or a move by hand. */
  let { editor, from, to, zone }: Props = $props()

  type Field = 'place' | 'from' | 'to'
  const s = w.edit.add
  const MILE = 1609.344
  const minuteOf = (time: number) => wallClock(time, zone).slice(0, 16)

  const empty: { text: string; value: Chosen | undefined } = { text: '', value: undefined }
  const saved = untrack(() => ({ kind: 'stay' as 'stay' | 'move', start: minuteOf(from), end: minuteOf(to), mode: 'walk', length: null as number | null, place: empty, from: empty, to: empty }))
  const draft = new FormDraft(`add-entry:${saved.start}`, () => saved)
  const form = draft.values
  const { kind, start, end, mode, length } = $derived(form)
  let active = $state<Field | undefined>(form.kind === 'stay' ? 'place' : undefined)

  const used = $derived(kind === 'stay' ? [form.place] : [form.from, form.to])
  $effect(() => void places.load())
  $effect(() => {
    editor.pins = used.flatMap((field) => (field.value ? [field.value.at] : []))
  })
  $effect(() => {
    editor.onpick = (at, placeId) => {
      const place = places.all?.find((p) => p.id === placeId)
      const value: Chosen = place ? { at: [place.lon, place.lat], name: place.name } : coordinates(at)
      form[active ?? (form.from.value ? 'to' : 'from')] = { text: value.name, value }
    }
    return () => (editor.onpick = undefined)
  })

  /** An unchanged time keeps its seconds, so that the entry closes its gap exactly. */
  const instant = (typed: string, suggested: number) => (typed === minuteOf(suggested) ? suggested : instantOf(typed, zone))
  const position = (chosen: Chosen | undefined) => chosen && { lon: chosen.at[0], lat: chosen.at[1] }

  async function save(e: SubmitEvent) {
    e.preventDefault()
    const [begins, ends] = [instant(start, from), instant(end, to)]
    const lacksPlace = used.some((field) => !field.value && (kind === 'stay' || field.text.trim()))
    draft.error = !(begins < ends) ? w.edit.endBeforeStart : begins > Date.now() ? s.future : lacksPlace ? s.choosePlace : ''
    if (draft.error) return
    const period = { start: new Date(begins).toISOString(), end: new Date(ends).toISOString() }
    const correction: Correction = kind === 'stay'
      ? { kind: 'confirm-stay', ...period, ...position(form.place.value) }
      : { kind: 'add-move', ...period, ...MODE_CHOICES.find((m) => (m.mode_detail || m.mode) === mode), from: position(form.from.value), to: position(form.to.value), metres: length === null ? undefined : length * (locale.miles ? MILE : 1000) }
    if (await saveCorrections(draft, () => [correction], kind === 'stay' ? s.stayAdded : s.moveAdded, (refused) => s.refused(refused.code, refused.message))) editor.close()
  }

  function cancel() {
    draft.discard()
    editor.close()
  }
</script>

{#snippet placeField(field: Field, label: string, placeholder: string)}
  <PlaceField {label} {placeholder} active={field === 'place' || active === field} onfocus={() => (active = field)} testid="add-{field}"
    bind:text={() => form[field].text, (text) => (form[field] = { ...form[field], text })} bind:value={() => form[field].value, (value) => (form[field] = { ...form[field], value })} />
{/snippet}

<form onsubmit={save}>
  <Choice label={s.what} value={kind} options={[['stay', s.stay], ['move', s.move]]} onchoose={(chosen) => { form.kind = chosen; active = chosen === 'stay' ? 'place' : undefined; draft.error = '' }} />
  <label><span class="small dim">{w.edit.from}</span><input class="input" type="datetime-local" required bind:value={form.start} data-testid="add-start" /></label>
  <label><span class="small dim">{w.edit.to}</span><input class="input" type="datetime-local" required bind:value={form.end} data-testid="add-end" /></label>
  <p class="small dim">{s.zone(zone)}</p>
  {#if kind === 'stay'}
    {@render placeField('place', s.place, w.places.filter)}
  {:else}
    <label><span class="small dim">{s.mode}</span><select class="input" bind:value={form.mode} data-testid="add-mode">{#each MODE_CHOICES as m (m)}<option value={m.mode_detail || m.mode}>{modeName(m)}</option>{/each}</select></label>
    {@render placeField('from', s.origin, s.before)}
    {@render placeField('to', s.destination, s.after)}
    <label><span class="small dim">{s.distance(locale.miles)}</span><input class="input" type="number" min="0.01" max="49000" step="any" inputmode="decimal" placeholder={s.straight} bind:value={form.length} /></label>
  {/if}
  <SaveStatus {draft} />
  <div class="actions"><button class="button primary" aria-busy={draft.isSaving} data-testid="do">{w.save}</button><button type="button" class="button plain" onclick={cancel}>{w.cancel}</button></div>
</form>

<style>
  label {
    display: block;
  }

  label,
  p {
    margin-top: var(--s8);
  }
</style>
