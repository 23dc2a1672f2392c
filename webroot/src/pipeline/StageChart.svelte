<script lang="ts">
  import type { Figures, Stage } from '../api/pipeline'
  import { dateTime } from '../words/format'
  import { w } from '../words'
  import { bars, nearest, peak, place, valueText, type Axis, type Metric } from './figures'

  /** The history of one stage. The pointer or the arrow keys show the figures of a step. */
  let { stage, axis, metric, ago }: { stage: Stage; axis: Axis; metric: Metric; ago: string } = $props()
  const s = w.settings.pipeline
  const HEIGHT = 96
  let width = $state(240)
  /** The start of the step that is pointed at, which stays the same when the history moves on. */
  let pointed = $state<string | undefined>()
  const index = $derived(stage.history.findIndex((step) => step.start === pointed))
  const step = $derived(stage.history[index])
  const top = $derived(peak(stage.history, metric))
  const title = $derived(s.stages[stage.stage].name)

  const summary = (f: Figures) => s.summary(f.records, f.rejects, f.batches, valueText('latency_ms', f.latency_ms), f.queue)
  const text = $derived(step ? `${dateTime(step.start)}: ${summary(step)}` : s.total(summary(stage.total)))

  function point(e: PointerEvent) {
    const x = e.clientX - (e.currentTarget as Element).getBoundingClientRect().left
    pointed = stage.history[nearest(stage.history, axis, width, x)]?.start
  }

  function key(e: KeyboardEvent) {
    const last = stage.history.length - 1
    const next = { ArrowLeft: index < 0 ? last : index - 1, ArrowRight: index < 0 ? last : index + 1, Home: 0, End: last }[e.key]
    if (next === undefined) return
    e.preventDefault()
    pointed = stage.history[Math.max(0, Math.min(last, next))]?.start
  }

  const leave = () => (pointed = undefined)
</script>

<figure data-testid="history">
  <figcaption><b>{title}</b> <span class="dim">{s.stages[stage.stage].purpose}</span></figcaption>
  {#if stage.history.length}
    <div
      class="plot" role="slider" tabindex="0" aria-label={s.historyOf(title)} aria-valuemin={0} aria-valuemax={stage.history.length - 1}
      aria-valuenow={Math.max(0, index)} aria-valuetext={text} bind:clientWidth={width}
      onpointermove={point} onpointerdown={point} onpointerleave={(e) => e.pointerType === 'mouse' && leave()} onkeydown={key} onblur={leave}
    >
      <svg {width} height={HEIGHT} aria-hidden="true">
        <path d={bars(stage.history, metric, axis, width, HEIGHT)} />
        {#if step}<rect {...place(step, axis, width)} height={HEIGHT} />{/if}
      </svg>
    </div>
    <p class="axis small dim num">
      <span>{ago}</span>
      <span>{metric === 'rate' && stage.total.rate === null ? s.noRate : s.peak(s.metrics[metric], valueText(metric, top))}</span>
      <span>{s.now}</span>
    </p>
    <p class="summary small num">{text}</p>
  {:else}
    <p class="dim">{s.noActivity}</p>
  {/if}
</figure>

<style>
  figure {
    margin: var(--s16) 0 var(--s8);
  }

  b {
    font-weight: 620;
  }

  .plot {
    position: relative;
    height: 97px;
    margin-top: var(--s12);
    border-bottom: 1px solid var(--line);
    touch-action: pan-y;
  }

  svg {
    position: absolute;
    inset: 0;
  }

  path {
    fill: var(--days3);
  }

  rect {
    fill: var(--text);
    opacity: 0.3;
  }

  .axis {
    display: flex;
    justify-content: space-between;
    gap: var(--s8);
    margin-top: var(--s4);
  }

  .summary {
    min-height: 40px;
    margin-top: var(--s8);
  }
</style>
