<script lang="ts">
  import { untrack } from 'svelte'
  import type { Correction } from '../api/types'
  import { instantOf, wallClock } from '../logic/editing'
  import { locale } from '../words/locale'
  import { MODE_CHOICES } from '../logic/story'
  import { modeName } from '../logic/titles'
  import Choice from '../parts/Choice.svelte'
  import { correct } from '../state/corrections.svelte'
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

  let kind = $state<'stay' | 'move'>('stay')
  let start = $state(untrack(() => minuteOf(from)))
  let end = $state(untrack(() => minuteOf(to)))
  let mode = $state('walk')
  let length = $state<number | null>(null)
  const empty = (): { text: string; value: Chosen | undefined } => ({ text: '', value: undefined })
  let fields = $state({ place: empty(), from: empty(), to: empty() })
  let active = $state<Field | undefined>('place')
  let wrong = $state('')
  let busy = $state(false)

  const used = $derived(kind === 'stay' ? [fields.place] : [fields.from, fields.to])
  $effect(() => void places.load())
  $effect(() => {
    editor.pins = used.flatMap((field) => (field.value ? [field.value.at] : []))
  })
  $effect(() => {
    editor.onpick = (at, placeId) => {
      const place = places.all?.find((p) => p.id === placeId)
      const value: Chosen = place ? { at: [place.lon, place.lat], name: place.name } : coordinates(at)
      fields[active ?? (fields.from.value ? 'to' : 'from')] = { text: value.name, value }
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
    wrong = !(begins < ends) ? w.edit.endBeforeStart : begins > Date.now() ? s.future : lacksPlace ? s.choosePlace : ''
    if (wrong) return
    const period = { start: new Date(begins).toISOString(), end: new Date(ends).toISOString() }
    const correction: Correction = kind === 'stay'
      ? { kind: 'confirm-stay', ...period, ...position(fields.place.value) }
      : { kind: 'add-move', ...period, ...MODE_CHOICES.find((m) => (m.mode_detail || m.mode) === mode), from: position(fields.from.value), to: position(fields.to.value), metres: length === null ? undefined : length * (locale.miles ? MILE : 1000) }
    busy = true
    if (await correct([correction], kind === 'stay' ? s.stayAdded : s.moveAdded, (refused) => (wrong = s.refused(refused.code, refused.message)))) editor.close()
    busy = false
  }
</script>

<form onsubmit={save}>
  <Choice label={s.what} value={kind} options={[['stay', s.stay], ['move', s.move]]} onchoose={(chosen) => { kind = chosen; active = chosen === 'stay' ? 'place' : undefined; wrong = '' }} />
  <label><span class="small dim">{w.edit.from}</span><input class="input" type="datetime-local" required bind:value={start} data-testid="add-start" /></label>
  <label><span class="small dim">{w.edit.to}</span><input class="input" type="datetime-local" required bind:value={end} data-testid="add-end" /></label>
  <p class="small dim">{s.zone(zone)}</p>
  {#if kind === 'stay'}
    <PlaceField label={s.place} placeholder={w.places.filter} bind:text={fields.place.text} bind:value={fields.place.value} active onfocus={() => (active = 'place')} testid="add-place" />
  {:else}
    <label><span class="small dim">{s.mode}</span><select class="input" bind:value={mode} data-testid="add-mode">{#each MODE_CHOICES as m (m)}<option value={m.mode_detail || m.mode}>{modeName(m)}</option>{/each}</select></label>
    <PlaceField label={s.origin} placeholder={s.before} bind:text={fields.from.text} bind:value={fields.from.value} active={active === 'from'} onfocus={() => (active = 'from')} testid="add-from" />
    <PlaceField label={s.destination} placeholder={s.after} bind:text={fields.to.text} bind:value={fields.to.value} active={active === 'to'} onfocus={() => (active = 'to')} testid="add-to" />
    <label><span class="small dim">{s.distance(locale.miles)}</span><input class="input" type="number" min="0.01" max="49000" step="any" inputmode="decimal" placeholder={s.straight} bind:value={length} /></label>
  {/if}
  <p class="wrong" role="alert">{wrong}</p>
  <div class="actions"><button class="button primary" disabled={busy} data-testid="do">{w.save}</button><button type="button" class="button plain" onclick={() => editor.close()}>{w.cancel}</button></div>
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
