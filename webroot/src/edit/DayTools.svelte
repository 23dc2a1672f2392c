<script lang="ts">
  import MousePointer from '@lucide/svelte/icons/square-dashed-mouse-pointer'
  import Plus from '@lucide/svelte/icons/plus'
  import type { Part } from '../logic/story'
  import { w } from '../words'
  import type { DayEditor, DaySpan } from './editor.svelte'

  /** Below the day's list: how many points are ignored, and the buttons that start editing. */
  let { editor, span, parts }: { editor: DayEditor; span: DaySpan; parts: Part[] } = $props()

  const HOUR = 3_600_000
  const reasons = $derived([...new Set(editor.outliers.map((run) => run.reason))].map((reason) => {
    const runs = editor.outliers.filter((run) => run.reason === reason)
    return `${w.edit.points.ignored(runs.reduce((sum, run) => sum + run.points, 0))} ${w.edit.points.reasons[reason] ?? runs[0]?.text}`
  }))

  /** Suggests the first gap, or else the hour after noon. */
  function add() {
    const noon = Date.parse(span.start) + 12 * HOUR
    const { from, to, zone } = parts.find((p) => p.kind === 'gap') ?? { from: noon, to: noon + HOUR, zone: span.zone }
    editor.open({ kind: 'add', from, to, zone }, 'add-entry')
  }
  const refocus = (button: HTMLElement) => void (editor.returnsTo(button.dataset['testid'] ?? '') && button.focus())
</script>

{#if reasons.length}
  <p class="dim small" data-testid="ignored">{reasons.join('\n')} <button class="link" onclick={() => editor.open({ kind: 'points' }, 'edit-points')}>{w.edit.points.review}</button></p>
{/if}
<div>
  <button class="button plain" onclick={add} data-testid="add-entry" {@attach refocus}><Plus size={18} strokeWidth={1.75} aria-hidden="true" />{w.edit.add.title}</button>
  <button class="button plain" onclick={() => editor.open({ kind: 'points' }, 'edit-points')} data-testid="edit-points" {@attach refocus}><MousePointer size={18} strokeWidth={1.75} aria-hidden="true" />{w.edit.points.title}</button>
</div>

<style>
  p {
    margin-top: var(--s16);
    white-space: pre-line;
  }

  div {
    display: flex;
    flex-wrap: wrap;
    margin: var(--s12) calc(-1 * var(--s12)) 0;
  }
</style>
