<script lang="ts">
  import { staysIn } from '../api/deletions'
  import { tick, untrack } from 'svelte'
  import { errorText } from '../api/http'
  import { createSelection, type DeletionChoices, listSelectionFiles, type PreviewTicks, type Selection, type SelectionAction, type SelectionFile, type SelectionRequest, stopAction } from '../api/selections'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { describeProgress, runAction } from './actions'
  import SelectionDeletion from './SelectionDeletion.svelte'
  import SelectionExport from './SelectionExport.svelte'
  import SelectionPreview from './SelectionPreview.svelte'

  interface Props {
    /** What to select, or else a hidden selection to delete. */
    source: { request: SelectionRequest } | { selection: Selection }
    /** The person that it is about. */
    name?: string
    /** Called on closing, if the items have gone. */
    ondone?: () => void
    onclose: () => void
  }
  /** Previews a selection, and hides, exports or deletes exactly that. */
  let { source, name = '', ondone, onclose }: Props = $props()

  const s = w.selection
  const titleId = $props.id()
  const existing = untrack(() => ('selection' in source ? source.selection : undefined))
  let dialog: HTMLDialogElement | null
  let heading: HTMLElement | null
  let step = $state<'preview' | 'export' | 'delete' | 'running' | 'deleted'>(existing ? 'delete' : 'preview')
  let selection = $state.raw(existing)
  let exceptKinds = $state.raw<Record<string, number>>({})
  let ticks = $state<PreviewTicks>({ partial: false, shared: true, mentions: false, firstName: false, aliases: [] })
  let isCurrent = $state(!!existing)
  let remaining = $state.raw<SelectionFile[]>()
  let error = $state('')
  let retries = $state(0)
  let isDone = false

  const title = $derived.by(() => {
    if (!selection) return s.counting
    if (step === 'delete') return s.question(selection.total)
    if (step === 'running' || step === 'deleted') return describeProgress(selection)
    return name ? s.titleAbout(selection.total, name) : s.title(selection.total)
  })
  const percent = $derived(selection?.status === 'running' && selection.total ? Math.round((100 * selection.done) / selection.total) : 0)

  $effect(() => dialog?.showModal())
  $effect(() => {
    if (!('request' in source)) return
    void retries
    let isLatest = true
    isCurrent = false
    error = ''
    createSelection({ ...source.request, exceptKinds: Object.keys(exceptKinds), ...$state.snapshot(ticks) }).then(
      (created) => isLatest && ([selection, isCurrent] = [created, true]),
      (e: unknown) => isLatest && (error = errorText(e)),
    )
    return () => (isLatest = false)
  })

  /** The button that had the focus is gone in the next step. */
  async function show(next: typeof step) {
    step = next
    await tick()
    heading?.focus()
  }

  async function run(id: string, action: SelectionAction, choices?: DeletionChoices) {
    void show('running')
    const ended = await runAction(id, action, choices, (latest) => (selection = latest))
    isDone ||= ended?.status === 'done'
    if (ended?.status === 'done' && action === 'delete') {
      remaining = await listSelectionFiles(id).catch((e: unknown) => (toasts.error(`${s.filesUnknown} ${errorText(e)}`), []))
      selection = ended
      if (remaining.some(staysIn)) return show('deleted')
    }
    dialog?.close()
  }

  function close() {
    const done = isDone ? ondone : undefined
    onclose()
    done?.()
  }
</script>

<dialog bind:this={dialog} onclose={close} onkeydown={(e) => e.stopPropagation()} aria-labelledby={titleId} data-testid="selection-dialog">
  <h2 id={titleId} bind:this={heading} tabindex="-1" autofocus dir="auto">{title}</h2>
  <div class="body" aria-busy={!isCurrent && !error}>
    {#if step === 'preview' || !selection}
      {const id = $derived(isCurrent && selection?.total && !selection.indexing ? selection.id : '')}
      {#if selection}<SelectionPreview {selection} bind:exceptKinds bind:ticks />{/if}
      {#if error || (isCurrent && selection?.indexing)}
        <p class="wrong" role="alert">{error || s.indexing} <button class="link" onclick={() => retries++}>{w.tryAgain}</button></p>
      {/if}
      <div class="actions four">
        <button class="button" onclick={() => dialog?.close()}>{w.cancel}</button>
        <button class="button" disabled={!id} onclick={() => show('export')} data-testid="export-selection">{s.export}</button>
        <button class="button" disabled={!id} title={w.items.hideHint} onclick={() => run(id, 'hide')} data-testid="hide-selection">{w.items.hide}</button>
        <button class="button" disabled={!id} onclick={() => show('delete')} data-testid="delete-selection">{w.items.delete}</button>
      </div>
    {:else if step === 'export'}
      <SelectionExport id={selection.id} onback={() => show('preview')} />
    {:else if step === 'running'}
      {const { id } = $derived(selection)}
      <div class="progress" role="progressbar" aria-labelledby={titleId} aria-valuenow={percent} aria-valuemin="0" aria-valuemax="100"><i style:width="{percent}%"></i></div>
      <p class="dim">{s.continues}</p>
      <div class="actions">
        <button class="button" onclick={() => stopAction(id).catch((e: unknown) => lake.report(e))}>{s.stop}</button>
        <button class="button" onclick={() => dialog?.close()}>{w.close}</button>
      </div>
    {:else}
      {const { id } = $derived(selection)}
      <SelectionDeletion {selection} {remaining} onconfirm={(choices) => run(id, 'delete', choices)} onback={() => (existing || remaining ? dialog?.close() : show('preview'))} />
    {/if}
  </div>
</dialog>

<style>
  dialog {
    width: min(520px, calc(100vw - 24px));
    overflow-wrap: anywhere;
  }

  h2 {
    outline: 0;
  }

  .body {
    display: grid;
    gap: var(--s12);
    margin-top: var(--s8);
  }

  .body :global(label) {
    display: flex;
    align-items: center;
    gap: var(--s8);
  }

  .body :global(input) {
    flex: none;
    width: 18px;
    height: 18px;
    margin: 0;
    accent-color: var(--text);
  }

  .body :global(.actions) {
    flex-wrap: wrap;
    justify-content: flex-end;
  }

  @media (max-width: 500px) {
    .four > .button {
      flex: 1 1 40%;
    }
  }
</style>
