<script lang="ts">
  import { untrack } from 'svelte'
  import { type Photo, viewerZone } from '../api/photos'
  import type { Correction } from '../api/types'
  import PlaceField, { type Chosen, coordinates } from '../edit/PlaceField.svelte'
  import type { LonLat } from '../logic/geo'
  import { clockValue, whereOf } from '../logic/photos'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, type LakeMap, type Scene } from '../map/scene'
  import { correct } from '../state/corrections.svelte'
  import { look } from '../state/look.svelte'
  import { places } from '../state/places.svelte'
  import { w } from '../words'

  /** Corrects when and where a photo was taken. Only what the user changes becomes a correction. */
  let { photo: given, onclose }: { photo: Photo; onclose: () => void } = $props()

  const photo = untrack(() => given)
  const titleId = $props.id()
  const [before, was] = [clockValue(photo, viewerZone()), whereOf(photo)]
  let dialog: HTMLDialogElement
  let map = $state<LakeMap | undefined>()
  let time = $state(before)
  let text = $state('')
  let chosen = $state.raw<Chosen | undefined>()
  let isChoosing = $state(false)
  let isOpen = $state(false)
  let busy = $state(false)
  let error = $state('')

  $effect(() => {
    dialog.showModal()
    isOpen = true
    untrack(() => void places.load())
  })

  const at = $derived(chosen?.at ?? was)
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, names: true, discs: at ? [{ id: 'photo', at, radius: 7, colour: '--town6', name: '', rank: 0 }] : [] })
  const corrections = $derived<Correction[]>([
    ...(time && time !== before ? [{ kind: 'retime-photo' as const, photo: photo.id, local_time: time }] : []),
    ...(chosen ? [{ kind: 'move-photo' as const, photo: photo.id, lon: chosen.at[0], lat: chosen.at[1] }] : []),
  ])

  let picked: Chosen | undefined
  function pick([lon, lat]: LonLat) {
    chosen = picked = coordinates([lon - 360 * Math.round(lon / 360), lat])
    text = picked.name
  }
  $effect(() => {
    if (chosen && chosen !== picked) map?.show({ lon: chosen.at[0], lat: chosen.at[1], zoom: 6 })
  })

  async function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    const close = onclose
    busy = true
    error = ''
    const isSaved = await correct(corrections, w.photos.corrected, (refusal) => (error = refusal.code === 'photo-in-deleted-period' ? w.photos.inDeletedPeriod : refusal.message))
    busy = false
    if (isSaved || !error) close()
  }
</script>

<dialog bind:this={dialog} {onclose} onkeydown={(e) => e.stopPropagation()} aria-labelledby={titleId} data-testid="photo-correction">
  <form {onsubmit}>
    <h2 id={titleId}>{w.photos.correct}</h2>
    <p class="dim">{w.photos.correctHint}</p>
    <label><span class="small dim">{w.photos.localTime}</span><input class="input" type="datetime-local" min="1900-01-01T00:00" max="2100-12-31T23:59" required={!!before} bind:value={time} data-testid="photo-time" /></label>
    <PlaceField label={w.photos.location} placeholder={w.photos.keepLocation} bind:text bind:value={chosen} active={isChoosing} onfocus={() => (isChoosing = true)} testid="photo-place" />
    <div class="map">
      {#if isOpen}<MapView {scene} start={was ? { lon: was[0], lat: was[1], zoom: 6 } : { lon: 10, lat: 30, zoom: 0.5 }} label={w.photos.locationMap} bind:map events={{ picked: pick }} />{/if}
    </div>
    {#if error}<p class="wrong" role="alert">{error}</p>{/if}
    <div class="actions">
      <button type="button" class="button" onclick={() => dialog.close()}>{w.cancel}</button>
      <button class="button primary" disabled={busy || !corrections.length || (!!text.trim() && !chosen)} data-testid="confirm">{w.save}</button>
    </div>
  </form>
</dialog>

<style>
  dialog {
    width: min(560px, calc(100vw - 24px));
  }

  label {
    display: block;
    margin-top: var(--s12);
  }

  .map {
    position: relative;
    height: min(280px, 32vh);
    margin-top: var(--s12);
    overflow: hidden;
    border-radius: var(--r);
  }

  .actions {
    justify-content: flex-end;
  }
</style>
