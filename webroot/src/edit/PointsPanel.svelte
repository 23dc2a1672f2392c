<script lang="ts">
  import { untrack } from 'svelte'
  import type { Outlier } from '../api/edits'
  import { type DayPoint, instantOf, listed, MOST_EXCLUDED, wallClock, withoutPoints } from '../logic/editing'
  import { clock } from '../words/format'
  import Choice from '../parts/Choice.svelte'
  import { correct, replace } from '../state/corrections.svelte'
  import { w } from '../words'
  import type { DayEditor, DaySpan } from './editor.svelte'

  /** Selects points of a day to exclude or restore them, and lists those that are ignored. */
  let { editor, span }: { editor: DayEditor; span: DaySpan } = $props()

  const s = w.edit.points
  const date = untrack(() => wallClock(Date.parse(span.start) + 3_600_000, span.zone).slice(0, 10))
  let from = $state('')
  let to = $state('')
  let wrong = $state('')
  let busy = $state(false)
  let status: HTMLElement | undefined = $state()

  const points = $derived(editor.points ?? [])
  const excluded = $derived(editor.selected.filter((p) => p.state === 'excluded'))
  const included = $derived(editor.selected.filter((p) => p.state !== 'excluded'))
  const between = (start: number, end: number): DayPoint[] => points.filter((p) => p.time >= start && p.time <= end)

  function selectAndShow(chosen: DayPoint[]) {
    editor.select(chosen)
    if (chosen.length) editor.show(chosen.map((p) => p.at))
  }

  function selectPeriod(e: SubmitEvent) {
    e.preventDefault()
    const [start, end] = [instantOf(`${date}T${from}`, span.zone), instantOf(`${date}T${to}`, span.zone) + 59_999]
    const chosen = between(start, end)
    wrong = !(start < end) ? w.edit.endBeforeStart : chosen.length ? '' : s.noneThen
    if (!wrong) selectAndShow(chosen)
  }

  function showRun(run: Outlier) {
    const state = run.reason === 'excluded' ? 'excluded' : 'ignored'
    selectAndShow(between(Date.parse(run.start), Date.parse(run.end)).filter((p) => p.state === state))
  }

  async function change(send: () => Promise<boolean>) {
    busy = true
    if (await send()) editor.select([])
    busy = false
    status?.focus()
  }
  const exclude = () => change(() => correct([{ kind: 'exclude-points', points: included.map(listed) }], s.excluded(included.length)))
  function restore() {
    const changed = withoutPoints(editor.exclusions, excluded)
    const before = editor.exclusions.filter((e) => changed.some((c) => c.id === e.id)).map((e) => ({ id: e.id, correction: { kind: 'exclude-points' as const, points: e.points } }))
    return change(() => replace(before, changed.filter((c) => c.points.length).map((c) => ({ kind: 'exclude-points', points: c.points })), s.restored(excluded.length)))
  }
</script>

{#if !editor.points}
  <p class="dim" role="status">{s.loading}</p>
{:else if !points.length}
  <p class="dim">{s.none}</p>
{:else}
  <p class="num" role="status" tabindex="-1" bind:this={status} data-testid="selection">{s.selected(editor.selected.length, points.length)}</p>
  <div class="actions">
    {#if included.length || !excluded.length}<button class="button primary" disabled={busy || !included.length || included.length > MOST_EXCLUDED} onclick={exclude} data-testid="exclude">{s.exclude}</button>{/if}
    {#if excluded.length}<button class="button" disabled={busy} onclick={restore} data-testid="restore">{s.restore(excluded.length)}</button>{/if}
    {#if editor.selected.length}<button class="button plain" onclick={() => { editor.select([]); status?.focus() }}>{s.clear}</button>{/if}
  </div>
  <p class="wrong" role="alert">{included.length > MOST_EXCLUDED ? s.tooMany(MOST_EXCLUDED) : ''}</p>
  <div class="tool"><Choice label={s.drag} value={editor.dragSelects} options={[[false, s.pan], [true, s.box]]} onchoose={(selects) => (editor.dragSelects = selects)} /></div>
  <p class="dim small">{s.help}</p>
  <form onsubmit={selectPeriod}>
    <label><span class="small dim">{w.edit.from}</span><input class="input" type="time" required bind:value={from} data-testid="points-from" /></label>
    <label><span class="small dim">{w.edit.to}</span><input class="input" type="time" required bind:value={to} data-testid="points-to" /></label>
    <button class="button">{s.select}</button>
  </form>
  <p class="wrong" role="alert">{wrong}</p>
  <p class="legend small dim"><span><b aria-hidden="true">●</b> {s.legend.used}</span><span><b class="off" aria-hidden="true">○</b> {s.legend.ignored}</span><span><b class="off" aria-hidden="true">✕</b> {s.legend.excluded}</span></p>
  <p class="links">
    <button class="link" onclick={() => editor.show(points.map((p) => p.at))}>{s.showAll}</button>
    {#if points.some((p) => p.state === 'excluded')}<button class="link" onclick={() => selectAndShow(points.filter((p) => p.state === 'excluded'))} data-testid="select-excluded">{s.selectExcluded}</button>{/if}
  </p>
{/if}
{#if editor.outliers.length}
  <h3>{s.ignoredTitle}</h3>
  <ul class="rows" data-testid="outliers">
    {#each editor.outliers as run (`${run.start} ${run.reason} ${run.lon}`)}
      {const [start, end] = $derived([clock(run.start, span.zone), clock(run.end, span.zone)])}
      {const when = $derived(start === end ? start : `${start} – ${end}`)}
      <li>
        <p><span class="num">{when}</span>, {s.count(run.points)} <button class="link" aria-label="{s.show}: {when}" onclick={() => showRun(run)}>{s.show}</button></p>
        <p class="dim">{s.reasons[run.reason] ?? run.text}</p>
      </li>
    {/each}
  </ul>
{/if}

<style>
  [role='status'] {
    outline: 0;
  }

  .actions {
    margin: var(--s8) 0;
  }

  .tool {
    margin: var(--s16) 0 var(--s8);
  }

  form {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--s8);
    margin-top: var(--s12);
  }

  label {
    flex: 1 1 100px;
  }

  .legend,
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8) var(--s16);
    margin-top: var(--s16);
  }

  .off {
    color: var(--bad);
  }

  h3 {
    margin-top: var(--s24);
  }

  li {
    padding: var(--s8) 0;
  }

  li .link {
    float: inline-end;
  }
</style>
