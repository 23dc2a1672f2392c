<script lang="ts">
  import Download from '@lucide/svelte/icons/download'
  import Pencil from '@lucide/svelte/icons/pencil'
  import ScanText from '@lucide/svelte/icons/scan-text'
  import X from '@lucide/svelte/icons/x'
  import { type DocumentDetails, readDocument, readOriginal, recogniseDocument } from '../api/documents'
  import { ApiError, errorText } from '../api/http'
  import { findDay, formatDay, formatTitle } from '../logic/documents'
  import { isTyping } from '../logic/keys'
  import { reasonOf } from '../logic/photos'
  import { formatRoute } from '../logic/url'
  import { failureText, Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import ItemActions from '../parts/ItemActions.svelte'
  import Toasts from '../parts/Toasts.svelte'
  import { saveAs } from '../settings/saveFile'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'
  import { bytes, isoOf } from '../words/format'
  import DateSuggestion from './DateSuggestion.svelte'
  import EditDocument from './EditDocument.svelte'
  import Notice from './Notice.svelte'
  import Origin from './Origin.svelte'
  import Pages from './Pages.svelte'

  /** Shows the document that the address names, over any page. Another document needs a new instance. */
  const id = router.route.document?.id ?? ''
  const isOwnItem = !id.includes('.')
  const cameFromPage = router.previous === formatRoute({ ...router.route, document: undefined, quote: '' })
  const titleId = $props.id()
  const d = w.documents
  const loaded = new Loaded<DocumentDetails>({ key: () => id, load: (signal) => readDocument(id, signal), isPending: (found) => found.state === 'pending' || found.recognition === 'running' })
  let dialog: HTMLDialogElement
  let pages = $state<ReturnType<typeof Pages>>()
  let editButton = $state<HTMLButtonElement>()
  let isEditing = $state(false)
  let isDownloading = $state(false)
  let failure = $state('')

  const file = $derived(loaded.value)
  const day = $derived(file && findDay(file))

  $effect(() => dialog.showModal())

  const onclose = () => (cameFromPage ? history.back() : router.update({ document: undefined, quote: undefined }))

  async function download(name: string) {
    if (isDownloading) return
    ;[isDownloading, failure] = [true, '']
    await readOriginal(id).then((blob) => saveAs(name, blob), (e: unknown) => (failure = reasonOf(e instanceof ApiError ? e.code : '', errorText(e))))
    isDownloading = false
  }

  /** Its buttons go once it runs, so the focus moves to the dialog. */
  async function recognise() {
    failure = ''
    dialog.focus()
    await recogniseDocument(id).then(loaded.retry, (e: unknown) => (failure = e instanceof ApiError && e.code === 'media-tool-missing' ? d.ocr.missing : failureText(e)))
  }

  /** The page below must not react to keys, except to the one for undo. */
  function onkeydown(e: KeyboardEvent) {
    if (e.key === 'z' && (e.ctrlKey || e.metaKey)) return
    e.stopPropagation()
    if (!(e.defaultPrevented || e.ctrlKey || e.metaKey || e.altKey || isTyping(e.target) || dialog.querySelector('dialog[open]'))) pages?.handleKey(e)
  }
</script>

<dialog bind:this={dialog} tabindex="-1" {onclose} {onkeydown} aria-labelledby={titleId} data-testid="document-viewer">
  <div class="title">
    <h2 id={titleId} title={file && formatTitle(file)}><bdi>{file ? formatTitle(file) : w.pages.documents}</bdi></h2>
    {#if file}
      {#if file.type !== 'screenshot'}<button bind:this={editButton} class="button plain icon tool" aria-label={d.edit.open} title={d.edit.open} onclick={() => (isEditing = true)}><Pencil size={20} strokeWidth={1.75} /></button>{/if}
      {#if file.recognition === 'available'}<button class="button plain icon tool" aria-label={d.ocr.recognise} title={d.ocr.recognise} onclick={recognise}><ScanText size={20} strokeWidth={1.75} /></button>{/if}
      <button class="button plain icon tool" aria-label={d.download} title={d.download} aria-busy={isDownloading} onclick={() => download(file.name)}><Download size={20} strokeWidth={1.75} /></button>
      {#if isOwnItem}<ItemActions ids={[id]} title={formatTitle(file)} iconsOnly ondone={() => dialog?.close()} />{/if}
    {/if}
    <button class="button plain icon tool" aria-label={w.close} title={w.close} onclick={() => dialog.close()}><X size={20} strokeWidth={1.75} /></button>
  </div>
  <div class="about small">
    <LoadState of={loaded} />
    {#if file}
      <p class="dim" data-testid="document-facts">{#if file.title}<bdi>{file.name}</bdi> ·{/if} {[d.types[file.type], file.bytes > 0 && bytes(file.bytes), file.timeFrom !== 'message' && formatDay(file)].filter(Boolean).join(' · ')}</p>
      {#if day !== undefined}<p><a class="link day" href={href('day', isoOf(day))} data-testid="document-day">{w.search.openDay}</a></p>{/if}
      {#if file.suggestedDate}<DateSuggestion id={file.id} date={file.suggestedDate} onapply={() => editButton?.focus()} />{/if}
      {#if file.message}<Origin {file} />{/if}
      {#if file.copies.length}<details><summary>{d.copies(file.copies.length)}</summary>{#each file.copies as copy, i (i)}<Origin file={copy} />{/each}</details>{/if}
      <Notice {file} onrecognise={recognise} />
      {#if failure}<p class="wrong" role="alert">{failure}</p>{/if}
    {/if}
  </div>
  {#if file}<Pages bind:this={pages} {file} />{/if}
  {#if file && isEditing}<EditDocument {file} onclose={() => (isEditing = false)} />{/if}
  <!-- The viewer covers the messages of the page, which offer to undo an edit. -->
  <Toasts />
</dialog>

<style>
  .day {
    display: inline-block;
    padding: 2px 0;
  }

  dialog[open] {
    display: flex;
    flex-direction: column;
    width: 100%;
    max-width: none;
    height: 100%;
    max-height: none;
    padding: 0 0 env(safe-area-inset-bottom);
    border-radius: 0;
    background: var(--ground);
  }

  .title {
    display: flex;
    align-items: center;
    padding: var(--s8) var(--s8) 0 var(--s16);
  }

  h2 {
    flex: 1;
    max-height: 2lh;
    overflow: hidden;
    overflow-wrap: anywhere;
  }

  .about {
    max-height: 35%;
    padding: 0 var(--s16) var(--s8);
    overflow: auto;
    overflow-wrap: anywhere;
  }

  summary {
    padding: 2px 0;
    cursor: pointer;
  }

  @media (max-width: 700px) {
    .title {
      flex-wrap: wrap;
      justify-content: end;
    }

    h2 {
      order: 1;
      flex-basis: 100%;
    }
  }
</style>
