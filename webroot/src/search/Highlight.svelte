<script lang="ts">
  import { type Highlighted, piecesOf } from '../logic/highlight'

  /** Plain text with its matches marked. */
  let { value }: { value: Highlighted } = $props()
</script>

{#each piecesOf(value) as piece, i (i)}{#if piece.marked}<mark>{piece.text}</mark>{:else}{piece.text}{/if}{/each}

<style>
  mark {
    border-radius: 2px;
    background: var(--mark, none);
    color: var(--text);
    font-weight: 620;
  }
</style>
