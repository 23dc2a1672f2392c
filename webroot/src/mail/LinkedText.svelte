<script lang="ts">
  import MarkedPassage from '../quotes/MarkedPassage.svelte'
  import { linksOf } from './text'

  /** Text with its line breaks, in which web addresses are links and a quoted passage is marked. */
  let { text, passage }: { text: string; passage?: string | undefined } = $props()
</script>

<p dir="auto"><MarkedPassage {text} {passage}>{#snippet children(part)}{#each linksOf(part) as piece, i (i)}{#if piece.link}<a class="link" href={piece.text} target="_blank" rel="noreferrer noopener">{piece.text}</a>{:else}{piece.text}{/if}{/each}{/snippet}</MarkedPassage></p>

<style>
  p {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  a {
    font-weight: inherit;
    text-decoration: underline;
  }
</style>
