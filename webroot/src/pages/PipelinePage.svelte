<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import { untrack } from 'svelte'
  import { pipelineStatus, type Pipeline, type PipelinePeriod, type StageName } from '../api/pipeline'
  import { clock } from '../words/format'
  import Choice from '../parts/Choice.svelte'
  import Rich from '../parts/Rich.svelte'
  import { activity, METRICS, type Metric } from '../pipeline/figures'
  import StageChart from '../pipeline/StageChart.svelte'
  import StageTable from '../pipeline/StageTable.svelte'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'

  /** The stages of imports and of live data, now and over time. */
  const s = w.settings.pipeline
  const PERIODS: PipelinePeriod[] = ['hour', 'day', 'month']
  const PATHS = [['import', '#/add'], ['live', '#/devices']] as const

  let period = $state<PipelinePeriod>('hour')
  let metric = $state<Metric>('rate')
  const selected = $state<Record<'import' | 'live', StageName>>({ import: 'persist', live: 'persist' })

  /** A response for a period that is no longer chosen must not replace a newer one. */
  async function read(): Promise<Pipeline & { period: PipelinePeriod }> {
    const asked = period
    const status = await pipelineStatus(asked)
    return asked === period ? { ...status, period } : read()
  }

  const pipeline = new Polled(read, 3000)
  const status = $derived(pipeline.latest)

  $effect(() => untrack(() => pipeline.poll()))

  function choose(chosen: PipelinePeriod) {
    period = chosen
    void pipeline.load()
  }
</script>

<div class="page" data-idle={Boolean(status ?? pipeline.error)}>
  {#if !status}
    <h1>{s.title}</h1>
    <p class="lead dim" role="status">{pipeline.error ? s.retrying(pipeline.error) : s.loading}</p>
  {:else}
    <h1 class="large" data-testid="state"><Rich text={s.states[activity(status.stages)]} /></h1>
    <p class="lead dim">{s.lead}</p>
    {#if pipeline.error}<p class="outdated num" role="status">{s.asOf(clock(pipeline.receivedAt), pipeline.error)}</p>{/if}
    {#if status.problem}
      <p class="note bad"><TriangleAlert size={20} strokeWidth={1.75} aria-hidden="true" /><span>{s.notSaved}</span></p>
    {/if}
    <div class="controls">
      <Choice label={s.period} options={PERIODS.map((p) => [p, s.periods[p].name] as const)} value={period} onchoose={choose} />
      <Choice label={s.metric} options={METRICS.map((m) => [m, s.metrics[m]] as const)} value={metric} onchoose={(m) => (metric = m)} />
    </div>
    <div class="columns">
      <div class="sections">
        {#each PATHS as [path, href] (path)}
          {const stages = $derived(status.stages.filter((stage) => stage.path === path))}
          {const shown = $derived(stages.find((stage) => stage.stage === selected[path]))}
          <section data-testid={path}>
            <h2>{s.paths[path].name}<a class="link" {href}>{s.paths[path].link}</a></h2>
            <div>
              <StageTable {stages} axis={status} {metric} selected={selected[path]} onselect={(stage) => (selected[path] = stage)} />
              {#if shown}<StageChart stage={shown} axis={status} {metric} ago={s.periods[status.period].ago} />{/if}
            </div>
          </section>
        {/each}
      </div>
      <aside>
        <h2>{s.legend}</h2>
        <dl class="rows">
          {#each METRICS as m (m)}<div><dt>{s.metrics[m]}</dt><dd class="dim">{s.meanings[m]}</dd></div>{/each}
        </dl>
        <p class="small dim">{s.scope}</p>
      </aside>
    </div>
  {/if}
</div>

<style>
  .controls {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s12);
    margin-top: var(--s24);
  }

  .note {
    margin-top: var(--s16);
  }

  .outdated {
    color: var(--bad);
  }

  dl div {
    padding: var(--s8) 0;
  }

  dd {
    margin: 0;
  }

  @media (max-width: 700px) {
    .controls :global(button) {
      padding-inline: var(--s8);
    }
  }
</style>
