<script lang="ts">
  import type { SimilarMoves } from '../api/similar-moves'
  import type { Correction, Move } from '../api/types'
  import { modeName } from '../logic/titles'
  import { correctBatch } from '../state/corrections.svelte'
  import { w } from '../words'
  import { distanceText, spanText, zonedDateTime } from '../words/format'

  interface Props {
    similar: SimilarMoves
    /** The name of the mode that the moves have. */
    before: string
    mode: Required<Pick<Move, 'mode' | 'mode_detail'>>
    onclose: () => void
  }
  /** Offers to apply a corrected mode to similar moves, as one edit. */
  const { similar, before, mode, onclose }: Props = $props()

  const skipped = $state<Record<string, boolean>>({})
  const moves = $derived(similar.moves.toSorted((a, b) => Date.parse(a.start) - Date.parse(b.start)))
  const chosen = $derived(moves.filter((move) => !skipped[move.start]))
  let isBusy = $state(false)

  async function apply(): Promise<void> {
    isBusy = true
    const corrections = chosen.map(({ start, end }): Correction => ({ kind: 'set-mode', at: new Date((Date.parse(start) + Date.parse(end)) / 2).toISOString(), ...mode, within: { start, end } }))
    if (await correctBatch(corrections, w.edit.similarMoves.changed(chosen.length, modeName(mode)))) onclose()
    isBusy = false
  }
</script>

<h2>{w.edit.similarMoves.title(similar.total)}</h2>
<p class="dim">{w.edit.similarMoves.text(before, modeName(mode))} {#if similar.total > moves.length}{w.edit.similarMoves.nearest(moves.length)}{/if}</p>
<div class="actions">
  <button type="button" class="button primary" disabled={isBusy || !chosen.length} onclick={apply}>{w.edit.similarMoves.apply(chosen.length)}</button>
  <button type="button" class="button plain" onclick={onclose}>{w.close}</button>
</div>
<div class="moves" data-testid="similar-moves">
  {#each moves as move (move.start)}
    <label>
      <input type="checkbox" disabled={isBusy} bind:checked={() => !skipped[move.start], (isChosen) => (skipped[move.start] = !isChosen)} />
      <span class="num">{zonedDateTime(move.start, move.zone)}<br /><span class="dim small">{[move.town, distanceText(move.metres), spanText(Date.parse(move.end) - Date.parse(move.start))].filter(Boolean).join(', ')}</span></span>
    </label>
  {/each}
</div>
<p class="dim small">{w.edit.similarMoves.inferred}</p>

<style>
  h2 {
    margin-bottom: var(--s8);
  }

  .moves {
    max-height: 220px;
    margin: var(--s12) 0;
    overflow: auto;
  }

  input {
    accent-color: var(--accent);
  }

  label {
    display: flex;
    align-items: center;
    gap: var(--s12);
    padding: var(--s4);
  }
</style>
