<script lang="ts">
  import type { Snippet } from 'svelte'
  import { w } from '../words'

  interface Props {
    open: boolean
    title: string
    confirm: string
    onconfirm: () => void
    /** Keeps the confirming button disabled. */
    disabled?: boolean
    children: Snippet
  }
  /** Asks before something that cannot be taken back. */
  let { open = $bindable(), title, confirm, onconfirm, disabled = false, children }: Props = $props()
  const id = $props.id()
  let dialog: HTMLDialogElement

  $effect(() => {
    if (open && !dialog.open) dialog.showModal()
    if (!open && dialog.open) dialog.close()
  })

  function confirmed() {
    open = false
    onconfirm()
  }
</script>

<dialog bind:this={dialog} onclose={() => (open = false)} aria-labelledby={id}>
  <h2 {id}>{title}</h2>
  <div class="body">{@render children()}</div>
  <div class="actions">
    <button class="button" onclick={() => (open = false)}>{w.settings.keep}</button>
    <button class="button danger" onclick={confirmed} {disabled} data-testid="confirm">{confirm}</button>
  </div>
</dialog>

<style>
  dialog {
    width: min(440px, calc(100vw - 24px));
  }

  .body {
    margin-top: var(--s8);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .actions {
    justify-content: flex-end;
    margin-top: var(--s24);
  }
</style>
