<script lang="ts">
  import type { Album } from '../api/photos'
  import EditDialog from '../edit/EditDialog.svelte'
  import ShareButton from '../sharing/ShareButton.svelte'
  import { correct } from '../state/corrections.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { removeFromAlbum } from './filing'
  import type { PhotoSelection } from './selection.svelte'

  /** Shares, renames or deletes an album, or removes the selected photos from it. */
  let { album, selection }: { album: Album; selection: PhotoSelection } = $props()
  const s = w.photos
  const id = $derived(album.id)
  const draft = $derived(new FormDraft(`album-name:${id}`, () => ({ name: album.title })))
  let isRenaming = $state(false)

  function deleteAlbum() {
    void correct([{ kind: 'delete-album', album: album.id }], s.albumEdits['delete-album'])
    router.navigate({ page: 'photos', options: { view: 'albums' } })
  }

  async function removeSelected() {
    if (await removeFromAlbum(album.id, selection.photos)) selection.clear()
  }
</script>

<p>
  {#if selection.isActive}
    <button class="button plain" disabled={!selection.photos.length} onclick={removeSelected}>{s.removeFromAlbum}</button>
  {:else}
    {#if album.count}<ShareButton subject={{ album: album.id, name: album.title }} label={w.sharing.album.share} />{/if}
    <button class="button plain" onclick={() => (isRenaming = true)}>{s.renameAlbum}</button>
    <button class="button plain" onclick={deleteAlbum}>{s.deleteAlbum}</button>
  {/if}
</p>
{#if isRenaming}
  <EditDialog title={s.renameAlbum} hint={s.albumHint} {draft} corrections={draft.isChanged && draft.values.name.trim() ? [{ kind: 'rename-album', album: id, name: draft.values.name, seen: { ...draft.seen } }] : []} done={s.albumEdits['rename-album']} onclose={() => (isRenaming = false)}>
    <label><span class="small dim">{s.albumName}</span><input class="input" maxlength="200" bind:value={draft.values.name} /></label>
  </EditDialog>
{/if}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4);
  }
</style>
