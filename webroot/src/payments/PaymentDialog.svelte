<script lang="ts">
  import { ApiError, errorText } from '../api/http'
  import * as api from '../api/lake'
  import type { Entry } from '../api/types'
  import EntryCard from '../day/EntryCard.svelte'
  import { entryDay } from '../logic/entry-time'
  import { formatRoute } from '../logic/url'
  import { w } from '../words'
  import { hereOn, isoOf, today } from '../words/format'

  /** The record of a payment, order or booking, as its day shows it. */
  let { id, onclose }: { id: string; onclose: () => void } = $props()

  const { zone } = hereOn(today())
  let dialog: HTMLDialogElement
  let entry = $state.raw<Entry | undefined>()
  let error = $state('')

  $effect(() => dialog.showModal())
  $effect(() => {
    const stop = new AbortController()
    api.entry(id, zone, stop.signal).then(
      (found) => (entry = found),
      (e: unknown) => stop.signal.aborted || (error = e instanceof ApiError && e.status === 404 ? w.search.recordGone : errorText(e)),
    )
    return () => stop.abort()
  })
</script>

<dialog bind:this={dialog} {onclose} aria-label={entry?.title || w.entries.untitled.payment} data-testid="payment-record">
  {#if entry}
    <EntryCard {entry} {zone} asked={zone} dayLink={formatRoute({ page: 'day', id: isoOf(entryDay(entry, zone)), entry: entry.id })} onclose={() => dialog.close()} />
  {:else}
    <div class="waiting">
      <p role="status">{error || w.entries.loading}</p>
      <div class="actions"><button class="button" onclick={() => dialog.close()}>{w.close}</button></div>
    </div>
  {/if}
</dialog>

<style>
  dialog {
    width: min(480px, calc(100vw - 24px));
    max-width: none;
    padding: 0;
  }

  .waiting,
  dialog > :global(.card.card) {
    width: auto;
    padding: var(--s24);
    box-shadow: none;
  }
</style>
