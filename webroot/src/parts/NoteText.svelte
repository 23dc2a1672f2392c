<script lang="ts">
  import Square from '@lucide/svelte/icons/square'
  import SquareCheck from '@lucide/svelte/icons/square-check'
  import { splitChecklists } from '../logic/checklist'
  import { w } from '../words'

  /** The text of a note with its line breaks, and with its checklists as lists. */
  let { text }: { text: string } = $props()
</script>

{#each splitChecklists(text) as block, i (i)}
  {#if typeof block === 'string'}
    <p dir="auto">{block}</p>
  {:else}
    <ul data-testid="checklist">
      {#each block as item, k (k)}
        {const Box = $derived(item.isDone ? SquareCheck : Square)}
        <li class={{ dim: item.isDone }}><Box size={16} strokeWidth={1.75} role="img" aria-hidden="false" aria-label={item.isDone ? w.periods.done : w.periods.notDone} /><bdi>{item.text}</bdi></li>
      {/each}
    </ul>
  {/if}
{/each}

<style>
  p,
  li {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  li {
    display: flex;
    gap: var(--s8);
  }

  li :global(svg) {
    flex: none;
    margin-top: var(--s4);
  }
</style>
