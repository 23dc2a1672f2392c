<script lang="ts">
  import { errorText } from '../api/http'
  import { type DeletionChoices, listSelectionFiles, type Selection, type SelectionFile } from '../api/selections'
  import AffectedFileList from '../parts/AffectedFileList.svelte'
  import { w } from '../words'

  interface Props {
    selection: Selection
    /** The files that still contain the items, if they have just been deleted. */
    remaining?: SelectionFile[] | undefined
    onconfirm: (choices: DeletionChoices) => void
    onback: () => void
  }
  /** Shows which files contain a selection, and asks whether to delete it. */
  let { selection, remaining, onconfirm, onback }: Props = $props()

  const s = w.selection
  let found = $state.raw<SelectionFile[] | undefined>()
  let error = $state('')
  let drops = $state(false)
  const files = $derived(remaining ?? found)
  const hasUploads = $derived(files?.some(({ action }) => action === 'rewrite') && !remaining)
  /** The list has what happens by default. No choice removes a whole folder. */
  const shown = $derived((files ?? []).map((file): SelectionFile => (drops && file.action === 'rewrite' && !file.name.includes('/*') ? { ...file, action: 'remove' } : file)))

  $effect(() => {
    if (!remaining) listSelectionFiles(selection.id).then((listed) => (found = listed), (e: unknown) => (error = errorText(e)))
  })
</script>

{#if !remaining}
  <p>{w.items.several.effect} {selection.includes.links ? s.links : ''}</p>
{/if}
<div class="files" aria-live="polite" data-testid="selection-files">
  {#if error}<p class="wrong">{error}</p>{:else if !files}<p class="dim">{w.items.several.checking}</p>{/if}
  <AffectedFileList files={shown} />
</div>
{#if hasUploads}<label><input type="checkbox" bind:checked={drops} data-testid="drop-originals" />{w.items.drop}</label>{/if}
<div class="actions">
  <button class="button" onclick={onback}>{remaining ? w.close : s.back}</button>
  {#if !remaining}
    <button class="button danger" disabled={!files} onclick={() => onconfirm({ originals: drops ? 'drop' : 'auto' })} data-testid="confirm">{w.items.confirm}</button>
  {/if}
</div>

<style>
  .files {
    display: grid;
    gap: var(--s12);
  }
</style>
