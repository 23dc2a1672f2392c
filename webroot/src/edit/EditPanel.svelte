<script lang="ts">
  import { w } from '../words'
  import AddPanel from './AddPanel.svelte'
  import type { DayEditor, DaySpan, Panel } from './editor.svelte'
  import PointsPanel from './PointsPanel.svelte'

  /** Takes the place of the day's list while the user edits, so that the map stays free. */
  let { editor, panel, span }: { editor: DayEditor; panel: Panel; span: DaySpan } = $props()

  const title = $derived(panel.kind === 'points' ? w.edit.points.title : w.edit.add.title)
  function onkeydown(e: KeyboardEvent) {
    if (e.key === 'Escape' && !document.querySelector('dialog[open]')) editor.close()
  }
  function reveal(heading: HTMLElement) {
    heading.focus()
    heading.scrollIntoView({ block: 'nearest' })
  }
</script>

<svelte:window {onkeydown} />

<section aria-label={title} data-testid="edit-panel">
  <header>
    <h2 tabindex="-1" {@attach reveal}>{title}</h2>
    {#if panel.kind === 'points'}<button class="button plain" onclick={() => editor.close()} data-testid="edit-done">{w.edit.done}</button>{/if}
  </header>
  {#if panel.kind === 'points'}<PointsPanel {editor} {span} />{:else}<AddPanel {editor} from={panel.from} to={panel.to} zone={panel.zone} />{/if}
</section>

<style>
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: var(--control);
  }

  h2 {
    outline: 0;
  }
</style>
