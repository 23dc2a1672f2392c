<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import { w } from '../words'

  /** The links that do not fit into the bar. */
  let { links }: { links: { name: string; href: string; isCurrent: boolean }[] } = $props()

  let menu: HTMLElement
  let left = $state(0)
</script>

<button class:current={links.some((l) => l.isCurrent)} popovertarget="more-sections" onclick={(e) => (left = e.currentTarget.getBoundingClientRect().left)}>
  {w.bar.more}<ChevronDown size={16} aria-hidden="true" />
</button>
<div id="more-sections" class="card" popover bind:this={menu} style:left="{left}px">
  {#each links as l (l.name)}<a href={l.href} aria-current={l.isCurrent ? 'page' : undefined} onclick={() => menu.hidePopover()}>{l.name}</a>{/each}
</div>

<style>
  button {
    display: flex;
    align-items: center;
    gap: var(--s4);
    padding: 16px var(--s8);
    border: 0;
    background: none;
    color: var(--dim);
    font-weight: 500;
    cursor: pointer;
  }

  button:hover,
  .current {
    color: var(--text);
  }

  .current {
    box-shadow: inset 0 -2px var(--text);
  }

  div {
    inset: var(--bar) auto auto;
    min-width: 160px;
    margin: 0;
    padding: var(--s4);
    color: var(--text);
  }

  a {
    display: block;
    padding: var(--s8) var(--s12);
    border-radius: var(--r);
  }

  a:hover {
    background: var(--press);
  }

  [aria-current] {
    font-weight: 620;
  }
</style>
