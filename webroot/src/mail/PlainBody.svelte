<script lang="ts">
  import { findPassage } from '../logic/passage'
  import { w } from '../words'
  import LinkedText from './LinkedText.svelte'
  import { blocksOf } from './text'

  /** The plain text of an email. Long quotations are folded, unless there is nothing else. */
  let { text, passage }: { text: string; passage: string | undefined } = $props()

  const SHORT_LINES = 3
  const SHORT_LENGTH = 300
  const blocks = $derived(blocksOf(text))
  /** A reply may quote the same words again. */
  const marked = $derived(blocks.findIndex((block) => findPassage(block.text, passage)))
  const isLong = (quotation: string) => quotation.length > SHORT_LENGTH || quotation.split('\n').length > SHORT_LINES
</script>

<div data-testid="mail-text">
  {#each blocks as block, i (i)}
    {const own = $derived(i === marked ? passage : undefined)}
    {#if !block.quoted}
      <LinkedText text={block.text} passage={own} />
    {:else if blocks.length > 1 && isLong(block.text)}
      <details><summary class="dim">{w.mail.quoted}</summary><blockquote><LinkedText text={block.text} passage={own} /></blockquote></details>
    {:else}
      <blockquote><LinkedText text={block.text} passage={own} /></blockquote>
    {/if}
  {:else}
    <p class="dim">{w.mail.noText}</p>
  {/each}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s12);
  }

  blockquote {
    margin: 0;
    padding-inline-start: var(--s12);
    border-inline-start: 2px solid var(--line);
    color: var(--dim);
  }

  summary {
    width: fit-content;
    cursor: pointer;
  }
</style>
