<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import type { Toast } from '../state/toasts.svelte'
  import { w } from '../words'

  interface Props {
    toast: Omit<Toast, 'id'>
    onclose: () => void
    onhold?: () => void
    onrelease?: () => void
  }
  /** What was done, and how to take it back. A pointer that merely rests where it appears does not hold it. */
  let { toast, onclose, onhold, onrelease }: Props = $props()
  const isError = $derived(toast.kind === 'error')

  function act(run: () => void) {
    onclose()
    run()
  }
</script>

<div class={['toast', { error: isError }]} role={isError ? 'alert' : 'status'} onpointermove={onhold} onpointerleave={onrelease} onfocusin={onhold} onfocusout={onrelease}>
  <span>{toast.text}</span>
  {#if toast.action}
    {const { label, run } = $derived(toast.action)}
    <button class="act" onclick={() => act(run)}>{label}</button>
  {/if}
  {#if isError}<button class="close" aria-label={w.settings.dismiss} title={w.settings.dismiss} onclick={onclose}><X size={18} strokeWidth={1.75} /></button>{/if}
</div>

<style>
  .toast {
    display: flex;
    align-items: center;
    gap: var(--s12);
    min-height: 52px;
    padding: 6px var(--s8) 6px var(--s16);
    border-radius: var(--r);
    background: var(--text);
    color: var(--ground);
    pointer-events: auto;
  }

  span {
    flex: 1;
    padding: 6px 0;
    overflow-wrap: anywhere;
  }

  button {
    flex: none;
    min-height: var(--control);
    padding: 0 var(--s12);
    border: 0;
    border-radius: 6px;
    background: none;
    color: inherit;
    cursor: pointer;
  }

  button:hover {
    background: color-mix(in srgb, var(--ground) 16%, transparent);
  }

  button:focus-visible {
    outline-color: var(--ground);
    outline-offset: -2px;
  }

  .act {
    font-weight: 620;
    text-decoration: underline;
    text-underline-offset: 4px;
  }

  .close {
    display: grid;
    place-items: center;
    width: var(--control);
    padding: 0;
  }
</style>
