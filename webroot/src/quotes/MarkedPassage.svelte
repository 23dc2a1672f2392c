<script lang="ts">
  import type { Snippet } from 'svelte'
  import { piecesOf } from '../logic/highlight'
  import { findPassage } from '../logic/passage'
  import { reveal } from './mark'

  /** A text in which a quoted passage is marked and scrolled to. `children` draws the pieces, if they are more than plain text. */
  let { text, passage, children }: { text: string; passage: string | undefined; children?: Snippet<[string]> } = $props()

  const span = $derived(findPassage(text, passage))
</script>

{#snippet draw(part: string)}{#if children}{@render children(part)}{:else}{part}{/if}{/snippet}

{#each piecesOf({ text, spans: span ? [span] : [] }) as piece, i (i)}{#if piece.marked}<mark data-testid="passage" {@attach reveal}>{@render draw(piece.text)}</mark>{:else}{@render draw(piece.text)}{/if}{/each}

<style>
  mark {
    border-radius: 2px;
    background: color-mix(in srgb, gold 30%, transparent);
    color: inherit;
  }
</style>
