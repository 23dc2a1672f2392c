<script lang="ts" generics="T extends Values">
  import type { Snippet } from 'svelte'
  import type { ApiError } from '../api/http'
  import type { Correction } from '../api/types'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { saveCorrections } from '../state/corrections.svelte'
  import type { FormDraft, Values } from '../state/form-draft.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  interface Props {
    title: string
    hint: string
    draft: FormDraft<T>
    /** What is saved; empty while the form is incomplete. */
    corrections: Correction[]
    /** The message after saving. */
    done: string
    /** Words one version of a conflict. */
    describe?: (values: T, isSaved: boolean) => string
    /** Words a refusal. */
    explain?: (refusal: ApiError) => string | undefined
    isWide?: boolean
    testid?: string
    onclose: () => void
    children: Snippet
  }
  /** A form that saves corrections. Cancel discards its draft, and Esc keeps it. */
  let { title, hint, draft, corrections, done, describe, explain, isWide = false, testid, onclose, children }: Props = $props()
  const id = $props.id()
  let dialog: HTMLDialogElement

  $effect(() => dialog.showModal())

  async function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    const shown = dialog
    if (await saveCorrections(draft, () => corrections, done, explain)) shown.close()
  }

  function cancel() {
    draft.discard()
    dialog.close()
  }

  function oncancel() {
    if (draft.leave()) return
    draft.isRestored = true
    toasts.info(w.drafts.kept)
  }
</script>

<dialog bind:this={dialog} {onclose} {oncancel} onkeydown={(e) => e.stopPropagation()} aria-labelledby={id} class={{ wide: isWide }} data-testid={testid}>
  <form {onsubmit}>
    <h2 {id}>{title}</h2>
    <p class="dim">{hint}</p>
    {@render children()}
    <SaveStatus {draft} {describe} />
    <div class="actions">
      <button type="button" class="button" onclick={cancel}>{w.cancel}</button>
      <button class="button primary" aria-busy={draft.isSaving} disabled={!corrections.length} data-testid="confirm">{w.save}</button>
    </div>
  </form>
</dialog>

<style>
  dialog {
    width: min(440px, calc(100vw - 24px));
  }

  .wide {
    width: min(560px, calc(100vw - 24px));
  }

  form :global(label) {
    display: block;
    margin-top: var(--s12);
  }

  .actions {
    justify-content: flex-end;
  }
</style>
