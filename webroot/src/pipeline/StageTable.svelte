<script lang="ts">
  import type { Stage, StageName } from '../api/pipeline'
  import { w } from '../words'
  import { bars, METRICS, valueText, type Axis, type Metric } from './figures'

  interface Props {
    stages: Stage[]
    axis: Axis
    metric: Metric
    selected: StageName
    onselect: (stage: StageName) => void
  }
  /** The stages of one path with their figures of the last minute. A stage's name selects it for the chart. */
  let { stages, axis, metric, selected, onselect }: Props = $props()
  const s = w.settings.pipeline
  const WIDTH = 200
  const HEIGHT = 20
</script>

<table class="facts">
  <thead class="small dim">
    <tr>
      <th scope="col">{s.lastMinute}</th>
      {#each METRICS as m (m)}<th scope="col" class="value">{s.metrics[m]}</th>{/each}
      <td class="trend" aria-hidden="true">{s.trend(s.metrics[metric])}</td>
    </tr>
  </thead>
  <tbody>
    {#each stages as stage (stage.stage)}
      <tr data-stage={stage.stage}>
        <th scope="row"><button class="link" aria-pressed={stage.stage === selected} onclick={() => onselect(stage.stage)}>{s.stages[stage.stage].name}</button></th>
        {#each METRICS as m (m)}
          <td class={['value num', { dim: !stage.recent[m], bad: m === 'rejects' && stage.recent.rejects > 0 }]}>{valueText(m, stage.recent[m])}</td>
        {/each}
        <td class="trend" aria-hidden="true">
          <svg viewBox="0 0 {WIDTH} {HEIGHT}" preserveAspectRatio="none" height={HEIGHT}><path d={bars(stage.history, metric, axis, WIDTH, HEIGHT)} /></svg>
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    table-layout: fixed;
  }

  .value {
    width: 14%;
    text-align: end;
    white-space: nowrap;
  }

  .bad {
    color: var(--bad);
  }

  [aria-pressed='true'] {
    color: var(--text);
    font-weight: 620;
  }

  .trend {
    width: 26%;
    padding-inline-start: var(--s24);
    text-align: end;
  }

  svg {
    display: block;
    width: 100%;
    border-bottom: 1px solid var(--line);
  }

  path {
    fill: var(--days3);
  }

  @media (max-width: 700px) {
    table {
      table-layout: auto;
    }

    .trend {
      display: none;
    }

    .value {
      width: auto;
      padding-inline: var(--s8) 0;
    }

    td.value {
      font-size: 13px;
    }

    thead th {
      font-size: 12px;
    }

    tbody th {
      font-size: 14px;
    }
  }
</style>
