<script lang="ts">
  import { w } from '../words'
  import DismissButton from './DismissButton.svelte'
  import { checklist } from './steps.svelte'

  /** One line that leads to the checklist, for a page that has no room for it. It does not wait for the steps, so the page does not jump. */
  const s = w.settings.checklist
  checklist.follow()
</script>

{#if checklist.isOpen}
  <aside aria-label={s.title} data-testid="checklist-bar">
    <a class="link" href="#/settings">{s.title}</a>
    <span class="dim num">{checklist.progress}</span>
    <DismissButton />
  </aside>
{/if}

<style>
  aside {
    display: flex;
    align-items: center;
    gap: var(--s12);
    padding-inline: var(--margin) var(--s12);
    border-bottom: 1px solid var(--line);
  }

  span {
    margin-inline-end: auto;
  }
</style>
