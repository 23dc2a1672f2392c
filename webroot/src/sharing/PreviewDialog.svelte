<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import { onMount } from 'svelte'
  import { thumbnail } from '../api/photos'
  import type { Preview } from '../api/shares'
  import SharedView from '../shared/SharedView.svelte'
  import type { PhotoLoader } from '../shared/view'
  import { Polled } from '../state/polled.svelte'
  import { streets } from '../state/streets.svelte'
  import { w } from '../words'
  import { sharingError } from './errors'
  import { leftOutText, withheldText } from './links'

  /** The visitor's page in the whole window. A live position is reloaded as it is for a visitor. */
  let { load, onclose }: { load: () => Promise<Preview>; onclose: () => void } = $props()
  const s = w.sharing.previewing
  const id = $props.id()
  const POLL_INTERVAL = 5000
  const preview = new Polled(() => load().catch((e: unknown) => Promise.reject(new Error(sharingError(e)))), POLL_INTERVAL)
  const stop = new AbortController()
  const loadPhoto: PhotoLoader = (photo, size) => thumbnail(photo, size, stop.signal)
  let dialog: HTMLDialogElement

  const isLive = $derived(preview.latest?.kind === 'live')
  const describeWithheld = ({ kind, withheld, choices }: Preview) => (kind === 'album' ? leftOutText(withheld) : withheldText(withheld, choices.places))
  $effect(() => (isLive ? preview.poll() : undefined))
  onMount(() => {
    dialog.showModal()
    void preview.load()
    void streets.load()
    return () => stop.abort()
  })
</script>

<dialog bind:this={dialog} {onclose} aria-labelledby={id} data-testid="preview">
  <div class="bar">
    <p><b {id}>{s.title}</b> <span class="small dim">{preview.latest ? describeWithheld(preview.latest) : ''}</span></p>
    <button class="button plain icon tool" aria-label={s.close} title={s.close} onclick={() => dialog.close()}><X size={20} strokeWidth={1.75} /></button>
  </div>
  <div class="view">
    {#if preview.error}
      <p role="alert">{preview.error} <button class="link" onclick={() => preview.load()}>{w.tryAgain}</button></p>
    {:else if preview.latest}
      <SharedView view={preview.latest} {loadPhoto} streets={streets.all} />
    {:else}
      <p class="dim" role="status">{w.shared.loading}</p>
    {/if}
  </div>
</dialog>

<style>
  dialog[open] {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    width: 100%;
    max-width: none;
    height: 100%;
    max-height: none;
    padding: 0;
    overflow: hidden;
    border-radius: 0;
    background: var(--ground);
  }

  .bar {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: var(--s4) var(--s8) var(--s4) var(--s24);
    border-bottom: 1px solid var(--line);
    background: var(--sheet);
  }

  .bar p {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--s12);
  }

  .view {
    position: relative;
  }

  .view > p {
    padding: var(--s24);
  }
</style>
