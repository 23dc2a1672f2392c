<script lang="ts">
  import { linksOf } from './text'

  /** Text with its line breaks, in which web addresses are links. */
  let { text }: { text: string } = $props()
</script>

<p dir="auto">{#each linksOf(text) as piece, i (i)}{#if piece.link}<a class="link" href={piece.text} target="_blank" rel="noreferrer noopener">{piece.text}</a>{:else}{piece.text}{/if}{/each}</p>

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
