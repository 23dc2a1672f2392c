<script lang="ts">
  import type { AccountMove } from '../api/moves'
  import { bytes, dateTime, decimal } from '../words/format'
  import { hasArrived } from '../logic/moves'
  import { w } from '../words'

  /** One move with its step, or with its outcome. */
  let { move, onabort }: { move: AccountMove; onabort: (move: AccountMove) => void } = $props()
  const s = w.shards.moves
  const name = $derived(move.name ?? s.unnamed(move.account))
  const isCopying = $derived(move.step === 'originals' || move.step === 'rows')
  const percent = $derived(Math.round((100 * move.copiedBytes) / Math.max(1, move.bytes)))
  const facts = $derived([
    s.steps[move.step],
    isCopying && s.copied(bytes(move.copiedBytes), bytes(move.bytes)),
    move.step === 'queued' && bytes(move.bytes),
    hasArrived(move) && move.pauseMillis !== null && s.paused(decimal(move.pauseMillis / 1000, 1)),
    move.finished && dateTime(move.finished),
  ])
</script>

<li data-testid="move" data-step={move.step}>
  <div class="text">
    <p><b><bdi>{name}</bdi></b> <span class="dim">{s.route(move.from, move.to)}</span></p>
    <p class="small dim num">{facts.filter(Boolean).join(' · ')}</p>
    {#if isCopying}<div class="progress" role="progressbar" aria-label="{s.steps[move.step]}: {name}" aria-valuenow={percent}><i style:width="{percent}%"></i></div>{/if}
    {#if move.problem}<p class="problem">{move.finished ? '' : s.waiting} <span lang="en">{move.problem}</span></p>{/if}
  </div>
  {#if move.abortable}<button class="button" aria-label="{s.abort}: {name}" onclick={() => onabort(move)}>{s.abort}</button>{/if}
</li>

<style>
  li {
    display: flex;
    align-items: center;
    gap: var(--s16);
    padding: var(--s8) 0;
  }

  .text {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .progress {
    margin-top: var(--s4);
  }

  .problem {
    color: var(--bad);
  }
</style>
