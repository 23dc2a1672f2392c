<script lang="ts">
  import { errorText } from '../api/http'
  import { abortAllMoves, abortMove, type AccountMove } from '../api/moves'
  import { clock } from '../words/format'
  import { groupOpenMoves, listFinishedMoves } from '../logic/moves'
  import type { Polled } from '../state/polled.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import MoveRow from './MoveRow.svelte'

  /** The open moves by request, and those that have finished recently. */
  let { moves }: { moves: Polled<AccountMove[]> } = $props()
  const s = w.shards.moves
  const SHOWN = 5
  const all = $derived(moves.latest ?? [])
  const batches = $derived(groupOpenMoves(all))
  const finished = $derived(listFinishedMoves(all))
  let isExpanded = $state(false)
  let list = $state<HTMLElement>()

  /** The button disappears, so the focus goes to the list. */
  async function abort(request: () => Promise<unknown>) {
    list?.focus({ preventScroll: true })
    await request().catch((e: unknown) => toasts.error(errorText(e)))
    await moves.load()
  }
</script>

{#snippet rows(some: AccountMove[])}
  <ul class="rows">
    {#each isExpanded ? some : some.slice(0, SHOWN) as move (move.id)}<MoveRow {move} onabort={({ id }) => abort(() => abortMove(id))} />{/each}
  </ul>
  {#if some.length > SHOWN}
    <button class="link" aria-expanded={isExpanded} onclick={() => (isExpanded = !isExpanded)}>{isExpanded ? s.showFewer : s.showAll(some.length)}</button>
  {/if}
{/snippet}

<div class="list" tabindex="-1" bind:this={list} data-testid="moves">
  {#if moves.error}<p class="outdated num" role="status">{moves.latest ? w.settings.cluster.asOf(clock(moves.receivedAt), moves.error) : w.settings.cluster.retrying(moves.error)}</p>{/if}
  {#each batches as batch (batch.id)}
    {const title = $derived(batch.reason === 'drain' ? s.draining(batch.from) : s.reasons[batch.reason])}
    <h3 aria-live="polite">{title}{#if batch.total > 1}: <span class="num">{s.arrived(batch.arrived, batch.total)}</span>{/if}</h3>
    {#if batch.total > 1}
      <div class="progress" role="progressbar" aria-label={title} aria-valuenow={batch.arrived} aria-valuemax={batch.total}><i style:width="{(100 * batch.arrived) / batch.total}%"></i></div>
    {/if}
    {@render rows(batch.open)}
  {:else}
    {#if moves.latest}<p class="dim">{s.none}</p>{/if}
  {/each}
  {#if all.filter(({ abortable }) => abortable).length > 1}<p><button class="button" onclick={() => abort(abortAllMoves)}>{s.abortAll}</button></p>{/if}
  {#if finished.length}
    <h3>{s.finished}</h3>
    {@render rows(finished)}
  {/if}
</div>

<style>
  .list {
    padding-bottom: var(--s8);
    outline: 0;
  }

  p,
  h3 {
    padding: var(--s12) 0 var(--s4);
    overflow-wrap: anywhere;
  }

  h3 {
    font: inherit;
    font-weight: 600;
  }

  .progress {
    margin: var(--s4) 0;
  }

  .outdated {
    color: var(--bad);
  }
</style>
