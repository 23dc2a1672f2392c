<script lang="ts">
  import { type Photo, photoAlbums } from '../api/photos'
  import type { Correction } from '../api/types'
  import EditDialog from '../edit/EditDialog.svelte'
  import { w } from '../words'
  import { Loaded } from './loaded.svelte'

  /** Adds photos to a new or an existing album. Without photos, it creates an empty one. */
  let { photos, onclose }: { photos: Photo[]; onclose: () => void } = $props()

  const s = w.photos
  // crypto.randomUUID needs HTTPS.
  const newId = Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('')
  const albums = new Loaded(() => 'albums', (_, signal) => photoAlbums(signal))
  let album = $state(newId)
  let name = $state('')

  const added = $derived<Correction[]>(photos.length ? [{ kind: 'add-to-album', album, photos: photos.map(({ id }) => id) }] : [])
  const created = $derived<Correction[]>(name.trim() ? [{ kind: 'create-album', album, name }, ...added] : [])
  const done = $derived(photos.length ? s.filed['add-to-album'](photos.length) : s.albumEdits['create-album'])
</script>

<EditDialog title={photos.length ? s.addToAlbum : s.newAlbum} hint={s.albumHint} corrections={album === newId ? created : added} {done} {onclose}>
  {#if photos.length}
    <label>
      <span class="small dim">{s.album}</span>
      <select class="input" bind:value={album}>
        <option value={newId}>{s.newAlbum}</option>
        {#each albums.value?.filter(({ id }) => id !== newId) ?? [] as { id, title } (id)}<option value={id}>{title}</option>{/each}
      </select>
    </label>
  {/if}
  {#if album === newId}<label><span class="small dim">{s.albumName}</span><input class="input" maxlength="200" bind:value={name} /></label>{/if}
</EditDialog>
