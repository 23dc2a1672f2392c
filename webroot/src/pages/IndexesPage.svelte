<script lang="ts">
  import type { IndexFix } from '../api/indexes'
  import FindingList from '../indexes/FindingList.svelte'
  import IndexTable from '../indexes/IndexTable.svelte'
  import JobStatus from '../indexes/JobStatus.svelte'
  import StatementTable from '../indexes/StatementTable.svelte'
  import { bytes, clock, date } from '../words/format'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import Rich from '../parts/Rich.svelte'
  import { IndexesState } from '../state/indexes.svelte'
  import { w } from '../words'

  /** Shows all indexes, and checks and changes them. */
  const s = w.settings.indexes
  const indexes = new IndexesState()
  const overview = $derived(indexes.overview.latest)
  const error = $derived(indexes.overview.error)
  const present = $derived(overview?.indexes.filter((index) => index.status !== 'available' && index.status !== 'missing') ?? [])
  const problems = $derived(overview?.findings.filter((finding) => finding.severity === 'problem').length ?? 0)

  let dropping = $state('')
  let confirming = $state(false)

  $effect(() => indexes.poll())

  function fix(action: IndexFix, name: string) {
    if (indexes.busy) return
    if (action === 'drop') [dropping, confirming] = [name, true]
    else void indexes.start(action, [name])
  }
</script>

<div class="page" data-idle={Boolean(overview ?? error)}>
  {#if !overview}
    <h1>{s.title}</h1>
    <p class="lead dim" role="status">{error ? s.retrying(error) : s.loading}</p>
  {:else}
    <h1 class="large"><Rich text={problems ? s.problems(problems) : `*${s.title}*`} /></h1>
    <p class="lead dim">{s.summary(present.length, bytes(present.reduce((sum, index) => sum + index.bytes, 0)))}</p>
    {#if error}<p class="outdated num" role="status">{s.asOf(clock(indexes.overview.receivedAt), error)}</p>{/if}
    <p class="actions">
      <button class="button primary" aria-disabled={indexes.busy} onclick={() => indexes.start('check')}>{s.actions.check}</button>
      <button class="button" aria-disabled={indexes.busy} onclick={() => indexes.start('advise')}>{s.actions.advise}</button>
    </p>
    <JobStatus job={indexes.job} running={overview.running} oncancel={() => indexes.cancel()} />
    <div class="sections">
      {#if overview.findings.length}
        <section><h2>{s.findings}</h2><FindingList findings={overview.findings} busy={indexes.busy} onfix={fix} /></section>
      {/if}
      {#if indexes.job?.statements.length}
        <section><h2>{s.statements}</h2><StatementTable groups={indexes.job.statements} /></section>
      {/if}
      <section>
        <h2>{s.all}</h2>
        <div>
          <IndexTable indexes={overview.indexes} busy={indexes.busy} onfix={fix} />
          <p class="small dim">{s.since(date(overview.statistics_since))}</p>
        </div>
      </section>
    </div>
  {/if}
</div>

<ConfirmDialog bind:open={confirming} title={s.dropTitle} confirm={s.actions.drop} onconfirm={() => indexes.start('drop', [dropping])}>
  <p>{s.dropText(dropping)}</p>
</ConfirmDialog>

<style>
  .actions,
  .sections {
    margin-top: var(--s24);
  }

  .outdated {
    color: var(--bad);
  }

  /* Not disabled, which would take the keyboard focus away from the button that started a job. */
  .page :global([aria-disabled='true']) {
    opacity: 0.5;
    cursor: default;
  }
</style>
