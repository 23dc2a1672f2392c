<script lang="ts">
  import { errorText } from '../api/http'
  import { deleteItems, type Outcome } from '../api/items'
  import { kindTitle } from '../logic/search-rows'
  import { count, fileName } from '../words/format'
  import { changeItems } from '../state/removal'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import AffectedFileList from './AffectedFileList.svelte'

  interface Props {
    ids: string[]
    title: string
    ondone?: (() => void) | undefined
    onclose: () => void
    isSelection?: boolean
    isConversation?: boolean
    /** What it consists of, such as "12 messages". */
    contents?: string
    /** Offers to select everything about the person whose card it is. */
    onselectall?: (() => void) | undefined
  }
  /** Shows which files contain an item, and deletes it after confirmation. */
  let { ids, title, ondone, onclose, isSelection = false, isConversation = false, contents = '', onselectall }: Props = $props()

  const titleId = $props.id()
  let dialog: HTMLDialogElement
  let drops = $state(false)
  let attachments = $state(true)
  let preview = $state.raw<{ choice: string; outcome: Outcome } | undefined>()
  let error = $state('')
  let busy = $state(false)

  const isSeveral = $derived(isSelection && ids.length > 1)
  const texts = $derived(isSeveral ? w.items.several : w.items)
  const isContact = $derived(preview?.outcome.items[0]?.kind === 'contact')
  const single = $derived(isConversation ? w.items.conversation : isContact ? w.items.contact : w.items)
  const files = $derived(preview?.outcome.files ?? [])
  const attached = $derived(preview?.outcome.attachments ?? { deleted: 0, kept: 0, shared: 0 })
  const along = $derived(Object.entries(preview?.outcome.along ?? {}).map(([kind, items]) => `${kindTitle(kind)} (${count(items)})`).join(', '))
  const choice = $derived([drops, attachments].join())
  const request = (dryRun: boolean) => deleteItems(ids, drops ? 'drop' : 'auto', attachments, dryRun)

  $effect(() => dialog.showModal())
  $effect(() => {
    const asked = choice
    request(true).then((outcome) => asked === choice && (preview = { choice, outcome }), (e: unknown) => (error = errorText(e)))
  })

  function selectAll() {
    onselectall?.()
    onclose()
  }

  async function confirm() {
    const [done, close] = [ondone, onclose]
    busy = true
    const deleted = await changeItems(request(false), () => {
      close()
      done?.()
    })
    if (deleted) toasts.info(w.items.deleted)
    else close()
  }
</script>

<dialog bind:this={dialog} {onclose} onkeydown={(e) => e.stopPropagation()} aria-labelledby={titleId} data-testid="delete-item">
  <h2 id={titleId} dir="auto">{isSeveral ? w.items.several.question(ids.length) : single.question(title)}</h2>
  <div class="body">
    {#if contents}<p><b>{contents}</b></p>{/if}
    {#if preview}<p>{isSeveral ? texts.effect : single.effect}</p>{/if}
    {#if onselectall}<p><button class="link" onclick={selectAll} data-testid="select-instead">{w.selection.instead}</button></p>{/if}
    {#if along}<p data-testid="deleted-along">{w.items.along(along)}</p>{/if}
    {#if attached.deleted + attached.kept}
      <label><input type="checkbox" bind:checked={attachments} disabled={busy} data-testid="with-attachments" />{w.items.attachments(attached.deleted + attached.kept)}</label>
    {/if}
    {#if attached.shared}<p class="dim">{w.items.sharedAttachments(attached.shared)}</p>{/if}
    <div aria-live="polite">
      {#if error}<p class="wrong">{error}</p>{:else if !preview}<p class="dim">{texts.checking}</p>{/if}
      {#each preview?.outcome.copies ?? [] as copy, i (i)}
        <p><b title={copy.name}>{fileName(copy.name)}</b><br />{copy.removed ? w.items.copy.deleted : copy.email === null ? w.items.copy.stays : w.items.copy.staysAttached(copy.email)}</p>
      {/each}
      <AffectedFileList {files} />
    </div>
    {#if drops || files.some((file) => file.action === 'rewrite')}
      <label><input type="checkbox" bind:checked={drops} disabled={busy} />{w.items.drop}</label>
    {/if}
  </div>
  <div class="actions">
    <button class="button" onclick={() => dialog.close()}>{w.cancel}</button>
    <button class="button danger" disabled={busy || preview?.choice !== choice} onclick={confirm} data-testid="confirm">{w.items.confirm}</button>
  </div>
</dialog>

<style>
  dialog {
    width: min(480px, calc(100vw - 24px));
    overflow-wrap: anywhere;
  }

  .body,
  .body > div {
    display: grid;
    gap: var(--s12);
  }

  .body {
    margin-top: var(--s8);
  }

  label {
    display: flex;
    gap: var(--s8);
    align-items: baseline;
  }

  .actions {
    justify-content: flex-end;
  }
</style>
