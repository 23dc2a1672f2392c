<script lang="ts">
  import { untrack } from 'svelte'
  import * as api from '../api/geofences'
  import PlaceField, { type Chosen } from '../edit/PlaceField.svelte'
  import { type RingIndex, ringIndexesOf, partsOf, rounded, shapeKey } from '../logic/geofences'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { places } from '../state/places.svelte'
  import { w } from '../words'
  import CircleFields from './CircleFields.svelte'
  import { describeFields, type Draft, RADIUS } from './draft.svelte'

  interface Props {
    draft: Draft
    /** Undefined for a new geofence. */
    id: string | undefined
    /** False in a browser without WebGL 2, which the drawing library needs. */
    canDraw: boolean
    /** Asks for these rings to be shown on the map. */
    onreveal: (rings: api.Ring[]) => void
    onsaved: (geofence: api.Geofence) => void
    oncancel: () => void
  }
  /** The name and shape of a draft. A refusal of the server leaves both as they are. */
  let { draft, id, canDraw, onreveal, onsaved, oncancel }: Props = $props()
  const s = w.geofences.form
  let search = $state('')
  let place = $state.raw<Chosen | undefined>()
  let isSearching = $state(false)
  let suggestedName = ''

  const parts = $derived(draft.shape ? partsOf(draft.shape) : [])
  const rings = $derived(draft.shape ? ringIndexesOf(draft.shape) : [])
  const hint = $derived.by(() => {
    if (!canDraw) return s.withoutWebGl[draft.kind]
    return draft.tools === 'ready' ? s[draft.shape ? 'edit' : 'draw'][draft.kind] : s.tools[draft.tools]
  })

  function takeCircle(circle: api.Circle) {
    draft.replace(circle)
    onreveal(partsOf(circle).flat())
  }

  /** Shows the place, and centres a circle on it. A name that the user has typed stays. */
  function choosePlace(chosen: Chosen | undefined) {
    place = chosen
    if (!chosen) return
    if (!draft.name || draft.name === suggestedName) draft.name = suggestedName = chosen.name
    if (draft.kind === 'polygon') return onreveal([[chosen.at]])
    takeCircle({ shape: 'circle', lon: rounded(chosen.at[0], 6), lat: rounded(chosen.at[1], 6), radius: draft.shape?.shape === 'circle' ? draft.shape.radius : RADIUS.usual })
  }

  function selectRing(at: RingIndex | undefined) {
    if (!at) return
    draft.selectRing(at)
    onreveal(parts[at.part] ?? [])
  }

  /** An earlier attempt may have created the geofence, although its response was lost. */
  async function create({ name, shape, changes }: Draft): Promise<api.Geofence | undefined> {
    const same = (await api.list()).find((other) => other.name === name.trim() && shape && shapeKey(other) === shapeKey(shape))
    return same ?? (await api.create(changes))[0]
  }

  async function save(e: SubmitEvent) {
    e.preventDefault()
    const edited = draft
    let saved: api.Geofence | undefined
    if (!edited.shape) return void (edited.form.error = s.unfinished)
    if (!edited.form.isChanged) return cancel()
    await edited.form.save(async () => (saved = await (id ? api.change(id, { ...edited.changes, seen: edited.seen }) : create(edited))))
    if (saved) onsaved(saved)
  }

  function cancel() {
    draft.form.discard()
    oncancel()
  }

  /** On a phone, the keyboard would cover the map. */
  const focusName = (el: HTMLInputElement) => untrack(() => void (matchMedia('(pointer: fine)').matches && el.focus()))
</script>

<h1>{id ? s.editTitle : w.geofences.add[draft.kind]}</h1>
<form onsubmit={save} aria-busy={draft.form.isSaving} data-tools={draft.tools} data-testid="geofence-form">
  <p class="dim" role="status">{hint}</p>
  {#if places.all?.length}
    <PlaceField label={s.place} placeholder={s.findPlace} help={s.placeHelp} bind:text={search} bind:value={() => place, choosePlace} active={isSearching} onfocus={() => (isSearching = true)} testid="geofence-place" />
  {/if}
  <label><span class="small dim">{s.name}</span><input class="input" bind:value={draft.name} maxlength="100" required {@attach focusName} /></label>
  {#if draft.kind === 'circle'}
    <CircleFields circle={draft.shape?.shape === 'circle' ? draft.shape : undefined} limits={RADIUS} onchange={takeCircle} />
  {:else if rings.length > 1 && canDraw}
    <label>
      <span class="small dim">{s.ring}</span>
      <select class="input" onchange={(e) => selectRing(rings[e.currentTarget.selectedIndex])}>
        {#each rings as { part, ring }, i (i)}<option>{s.ringName(parts.length > 1 ? part + 1 : 0, ring)}</option>{/each}
      </select>
    </label>
    <p class="small dim">{s.othersKept}</p>
  {/if}
  <SaveStatus draft={draft.form} describe={describeFields} onreplace={() => draft.replace(draft.shape)} />
  <div class="actions">
    <button class="button primary">{w.save}</button>
    {#if rings.length === 1 && draft.tools !== 'loading' && draft.kind === 'polygon'}<button type="button" class="button" onclick={() => draft.replace(undefined)}>{s.redraw}</button>{/if}
    <button type="button" class="button plain" onclick={cancel}>{w.cancel}</button>
  </div>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s8);
    margin-top: var(--s8);
  }

  .actions {
    margin-top: var(--s8);
  }
</style>
