<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { Correction } from '../api/types'
  import { correct } from '../state/corrections.svelte'
  import { w } from '../words'

  interface Props {
    title: string
    hint: string
    /** What is saved; empty while the form is incomplete. */
    corrections: Correction[]
    /** The message after saving. */
    done: string
    onclose: () => void
    children: Snippet
  }
  /** A form that saves corrections of homes, trips or albums. */
  let { title, hint, corrections, done, onclose, children }: Props = $props()
  const id = $props.id()
  let dialog: HTMLDialogElement
  let busy = $state(false)
  let error = $state('')

  $effect(() => dialog.showModal())

  async function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    const shown = dialog
    busy = true
    error = ''
    await correct(corrections, done, (refusal) => (error = refusal.code === 'trip-without-data' ? w.lifeEdits.noData : refusal.message))
    busy = false
    if (!error) shown.close()
  }
</script>

<dialog bind:this={dialog} {onclose} onkeydown={(e) => e.stopPropagation()} aria-labelledby={id}>
  <form {onsubmit}>
    <h2 {id}>{title}</h2>
    <p class="dim">{hint}</p>
    {@render children()}
    {#if error}<p class="wrong" role="alert">{error}</p>{/if}
    <div class="actions">
      <button type="button" class="button" onclick={() => dialog.close()}>{w.cancel}</button>
      <button class="button primary" disabled={busy || !corrections.length}>{w.save}</button>
    </div>
  </form>
</dialog>

<style>
  dialog {
    width: min(440px, calc(100vw - 24px));
  }

  form :global(label) {
    display: block;
    margin-top: var(--s12);
  }

  .actions {
    justify-content: flex-end;
  }
</style>
