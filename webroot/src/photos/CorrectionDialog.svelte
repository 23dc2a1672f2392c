<script lang="ts">
  import { untrack } from 'svelte'
  import { type Photo, viewerZone } from '../api/photos'
  import type { Correction } from '../api/types'
  import EditDialog from '../edit/EditDialog.svelte'
  import PlaceField, { type Chosen, coordinates } from '../edit/PlaceField.svelte'
  import type { LonLat } from '../logic/geo'
  import { clockValue, whereOf } from '../logic/photos'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, type LakeMap, type Scene } from '../map/scene'
  import { FormDraft } from '../state/form-draft.svelte'
  import { look } from '../state/look.svelte'
  import { places } from '../state/places.svelte'
  import { w } from '../words'

  /** Corrects when and where a photo was taken. Only what the user changes becomes a correction. */
  let { photo: given, onclose }: { photo: Photo; onclose: () => void } = $props()

  const photo = untrack(() => given)
  const was = whereOf(photo)
  const draft = new FormDraft(`photo:${photo.id}`, () => ({ local_time: clockValue(photo, viewerZone()), text: '', chosen: was && coordinates(was) }), {
    read: ({ local_time, lon, lat }): object => (local_time ? { local_time } : { chosen: coordinates([Number(lon), Number(lat)]), text: '' }),
  })
  const { values: form, seen } = draft
  let map = $state<LakeMap | undefined>()
  let isChoosing = $state(false)
  let isOpen = $state(false)

  $effect(() => {
    isOpen = true
    untrack(() => void places.load())
  })

  const chosen = $derived(form.text.trim() ? form.chosen : undefined)
  const at = $derived((chosen ?? seen.chosen)?.at)
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, names: true, discs: at ? [{ id: 'photo', at, radius: 7, colour: '--town6', name: '', rank: 0 }] : [] })
  const corrections = $derived<Correction[]>([
    ...(form.local_time && draft.hasChanged('local_time') ? [{ kind: 'retime-photo' as const, photo: photo.id, local_time: form.local_time, seen: { local_time: seen.local_time } }] : []),
    ...(chosen ? [{ kind: 'move-photo' as const, photo: photo.id, lon: chosen.at[0], lat: chosen.at[1], seen: { lon: seen.chosen?.at[0] ?? null, lat: seen.chosen?.at[1] ?? null } }] : []),
  ])

  let picked: Chosen | undefined
  function pick([lon, lat]: LonLat) {
    form.chosen = picked = coordinates([lon - 360 * Math.round(lon / 360), lat])
    form.text = picked.name
  }
  $effect(() => {
    if (chosen && chosen !== picked) map?.show({ lon: chosen.at[0], lat: chosen.at[1], zoom: 6 })
  })

  const describe = (values: typeof form) => [values.local_time.replace('T', ', '), values.chosen?.name].filter(Boolean).join(' · ')
</script>

<EditDialog title={w.photos.correct} hint={w.photos.correctHint} {draft} corrections={form.text.trim() && !chosen ? [] : corrections} done={w.photos.corrected} {describe} {onclose}
  explain={({ code }) => (code === 'photo-in-deleted-period' ? w.photos.inDeletedPeriod : undefined)} testid="photo-correction" isWide>
  <label><span class="small dim">{w.photos.localTime}</span><input class="input" type="datetime-local" min="1900-01-01T00:00" max="2100-12-31T23:59" required={!!seen.local_time} bind:value={form.local_time} data-testid="photo-time" /></label>
  <PlaceField label={w.photos.location} placeholder={w.photos.keepLocation} bind:text={form.text} bind:value={() => chosen, (place) => (form.chosen = place)} active={isChoosing} onfocus={() => (isChoosing = true)} testid="photo-place" />
  <div class="map">
    {#if isOpen}<MapView {scene} start={was ? { lon: was[0], lat: was[1], zoom: 6 } : { lon: 10, lat: 30, zoom: 0.5 }} label={w.photos.locationMap} bind:map events={{ picked: pick }} />{/if}
  </div>
</EditDialog>

<style>
  .map {
    position: relative;
    height: min(280px, 32vh);
    margin-top: var(--s12);
    overflow: hidden;
    border-radius: var(--r);
  }
</style>
