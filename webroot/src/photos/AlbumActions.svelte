<script lang="ts">
  import type { Album } from '../api/photos'
  import EditDialog from '../edit/EditDialog.svelte'
  import ShareButton from '../sharing/ShareButton.svelte'
  import { correct } from '../state/corrections.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { removeFromAlbum } from './filing'
  import type { PhotoSelection } from './selection.svelte'

  /** Shares, renames or deletes an album, or removes the selected photos from it. */
  let { album, selection }: { album: Album; selection: PhotoSelection } = $props()
  const s = w.photos
  /** Defined while the album is being renamed. */
  let name = $state<string | undefined>()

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
    <button class="button plain" onclick={() => (name = album.title)}>{s.renameAlbum}</button>
    <button class="button plain" onclick={deleteAlbum}>{s.deleteAlbum}</button>
  {/if}
</p>
{#if name !== undefined}
  <EditDialog title={s.renameAlbum} hint={s.albumHint} corrections={['', album.title].includes(name.trim()) ? [] : [{ kind: 'rename-album', album: album.id, name }]} done={s.albumEdits['rename-album']} onclose={() => (name = undefined)}>
    <label><span class="small dim">{s.albumName}</span><input class="input" maxlength="200" bind:value={name} /></label>
  </EditDialog>
{/if}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4);
  }
</style>
