<script lang="ts">
  import type { Circle } from '../api/geofences'
  import { addZone, changeZone, listZones, type Zone } from '../api/privacy-zones'
  import CircleFields from '../geofences/CircleFields.svelte'
  import { describeFields, type Draft } from '../geofences/draft.svelte'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { places } from '../state/places.svelte'
  import { w } from '../words'
  import { sharingError } from './errors'
  import { allowedRadius, changeOf, ZONE_RADIUS, zoneName } from './zones'

  interface Props {
    /** Undefined for a new zone. */
    zone: Zone | undefined
    draft: Draft
    circle: Circle
    onchange: (circle: Circle) => void
    onsaved: (zone: Zone) => void
    onclose: () => void
    onswitch: (zone: Zone) => void
    ondelete: (zone: Zone) => void
  }
  /** The name, centre and radius of a zone. A refusal of the server leaves them as they are. */
  let { zone, draft, circle, onchange, onsaved, onclose, onswitch, ondelete }: Props = $props()
  const s = w.sharing.zones

  const hint = $derived(zone?.home ? `${s.fixed} ${zone.removable ? '' : s.kept}` : draft.tools === 'ready' ? s.drag : s.move)

  /** An earlier attempt may have added the zone, although its response was lost. */
  async function send(): Promise<Zone> {
    const listChanges = (from: Zone | undefined) => changeOf(from, draft.name.trim(), { ...circle, radius: allowedRadius(circle.radius) })
    if (!zone) return (await listZones()).find((other) => !Object.keys(listChanges(other)).length) ?? addZone(listChanges(undefined))
    const before = { ...zone, name: draft.form.seen.name, ...draft.form.seen.shape }
    const change = listChanges(before)
    return changeZone(zone.id, { ...change, seen: Object.fromEntries(Object.entries(before).filter(([field]) => field in change)) })
  }

  async function save(e: SubmitEvent) {
    e.preventDefault()
    const edited = draft
    let saved: Zone | undefined
    if (!edited.form.isChanged) return cancel()
    await edited.form.save(async () => (saved = await send()), sharingError)
    if (saved) onsaved(saved)
  }

  function cancel() {
    draft.form.discard()
    onclose()
  }
</script>

<p class="above">
  <button class="link" onclick={onclose}>{s.all}</button>
  {#if zone}
    <span class="tools">
      <button class="link" onclick={() => onswitch(zone)}>{zone.enabled ? s.turnOff : s.turnOn}</button>
      {#if zone.removable}<button class="link" onclick={() => ondelete(zone)}>{w.geofences.delete}</button>{/if}
    </span>
  {/if}
</p>
<h1>{zone ? s.editTitle : s.newTitle}</h1>
<form onsubmit={save} aria-busy={draft.form.isSaving} data-tools={draft.tools} data-testid="zone-form">
  {#if zone && !zone.enabled}<p><b>{s.isOff}</b></p>{/if}
  <p class="dim" role="status">{hint}</p>
  <label>
    <span class="small dim">{w.geofences.form.name}</span>
    <input class="input" bind:value={draft.name} maxlength="100" pattern=".*\S.*" required={!zone || !!zone.name} placeholder={zone?.home ? zoneName(zone, places.all) : undefined} />
  </label>
  <CircleFields {circle} limits={ZONE_RADIUS} isFixed={!!zone?.home} {onchange} />
  <input type="range" {...ZONE_RADIUS} step="10" value={circle.radius} aria-label={s.size} oninput={(e) => onchange({ ...circle, radius: e.currentTarget.valueAsNumber })} />
  <SaveStatus draft={draft.form} describe={describeFields} onreplace={() => (draft.shape ? draft.replace(draft.shape) : onclose())} />
  <div class="actions"><button class="button primary">{w.save}</button><button type="button" class="button plain" onclick={cancel}>{w.cancel}</button></div>
</form>

<style>
  .above {
    flex-wrap: wrap;
  }

  .tools {
    display: flex;
    gap: var(--s16);
  }

  form > * {
    margin-top: var(--s8);
  }

  label {
    display: block;
    margin-bottom: var(--s8);
  }

  [type='range'] {
    width: 100%;
    height: 24px;
    margin-inline: 0;
    accent-color: var(--accent);
  }
</style>
