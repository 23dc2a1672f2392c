<script lang="ts">
  import { errorText } from '../api/http'
  import { countKind } from '../api/lake'
  import type { ImportId } from '../api/types'
  import { listCounts } from '../logic/kinds'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import PlaceFileList from '../parts/PlaceFileList.svelte'
  import type { Schemas } from '../schema'
  import { w } from '../words'

  interface Props {
    open: boolean
    name: string
    id: ImportId | undefined
    onconfirm: (withAttachments: boolean) => void
  }
  /** Lists what removing a kind of data takes, and asks for confirmation. */
  let { open = $bindable(), name, id, onconfirm }: Props = $props()

  let preview = $state.raw<Schemas['KindsCounted'] | undefined>()
  let error = $state('')
  let attachments = $state(true)

  const records = $derived(preview && listCounts(preview.counts))

  $effect(() => {
    if (!open) return
    const stop = new AbortController()
    preview = undefined
    error = ''
    attachments = true
    countKind(name, id, stop.signal).then(
      (found) => (preview = found),
      (e: unknown) => {
        if (!stop.signal.aborted) error = errorText(e)
      },
    )
    return () => stop.abort()
  })
</script>

<ConfirmDialog bind:open title={w.add.removeKindTitle(w.add.kinds[name]?.within ?? name)} confirm={w.add.removeKind} disabled={!records} onconfirm={() => onconfirm(name === 'chats' && attachments)}>
  <div class="preview" aria-live="polite" data-testid="removal-preview">
    {#if error}
      <p class="wrong">{error}</p>
    {:else if !records}
      <p class="dim">{w.add.countingKind}</p>
    {:else if records.length}
      <p>{id === undefined ? w.add.removeKindText : w.add.removeKindOfText}</p>
      <ul class="rows">
        {#each records as { noun, text } (noun)}<li class="num">{text}</li>{/each}
      </ul>
      <PlaceFileList paths={preview?.placeFiles ?? []} />
      <p class="dim">{w.add.restoreKindText}</p>
    {:else}
      <p>{w.add.removesNothing}</p>
    {/if}
    {#if preview && name === 'money'}
      {const kept = $derived(preview.keptStatements)}
      <p>{w.add.keepsInnerStatements}</p>
      {#if kept.count}
        <p class="paths" data-testid="kept-statements">{w.add.keepsStatements(kept.count)} <b>{kept.files.map((file) => file.path).join(', ')}{kept.count > kept.files.length ? ', …' : ''}</b></p>
      {/if}
    {/if}
    {#if preview?.quarantined}<p>{w.add.clearsQuarantine(preview.quarantined)}</p>{/if}
  </div>
  {#if name === 'chats'}<label><input type="checkbox" bind:checked={attachments} data-testid="with-attachments" />{w.items.chatFiles}</label>{/if}
</ConfirmDialog>

<style>
  .preview {
    display: grid;
    gap: var(--s12);
  }

  .paths {
    overflow-wrap: anywhere;
  }

  li {
    padding-block: var(--s4);
  }

  label {
    display: flex;
    gap: var(--s8);
    align-items: baseline;
    margin-top: var(--s12);
  }
</style>
