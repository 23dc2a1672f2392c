<script lang="ts">
  import { type Photo, photoAlbums } from '../api/photos'
  import type { Correction } from '../api/types'
  import EditDialog from '../edit/EditDialog.svelte'
  import { createRandomId } from '../logic/random-id'
  import { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'
  import { Loaded } from './loaded.svelte'

  /** Adds photos to a new or an existing album. Without photos, it creates an empty one. */
  let { photos, onclose }: { photos: Photo[]; onclose: () => void } = $props()

  const s = w.photos
  const albums = new Loaded(() => 'albums', (_, signal) => photoAlbums(signal))
  const unusedId = createRandomId()
  /** The draft keeps the ID of a new album, so that a repeated save does not create a second one. */
  const draft = new FormDraft('new-album', () => ({ existing: '', name: '', newId: unusedId }), { context: ['newId'] })
  const form = draft.values

  const album = $derived((photos.length && form.existing) || form.newId)
  const isCreated = $derived(!!albums.value?.some(({ id }) => id === form.newId))
  const added = $derived<Correction[]>(photos.length ? [{ kind: 'add-to-album', album, photos: photos.map(({ id }) => id) }] : [])
  const created = $derived<Correction[]>(form.name.trim() ? [{ kind: isCreated ? 'rename-album' : 'create-album', album, name: form.name }, ...added] : [])
  const done = $derived(photos.length ? s.filed['add-to-album'](photos.length) : s.albumEdits['create-album'])
</script>

<EditDialog title={photos.length ? s.addToAlbum : s.newAlbum} hint={s.albumHint} {draft} corrections={form.existing && photos.length ? added : created} {done} {onclose}>
  {#if photos.length}
    <label>
      <span class="small dim">{s.album}</span>
      <select class="input" bind:value={form.existing}>
        <option value="">{s.newAlbum}</option>
        {#each albums.value?.filter(({ id }) => id !== form.newId) ?? [] as { id, title } (id)}<option value={id}>{title}</option>{/each}
      </select>
    </label>
  {/if}
  {#if album === form.newId}<label><span class="small dim">{s.albumName}</span><input class="input" maxlength="200" bind:value={form.name} /></label>{/if}
</EditDialog>
