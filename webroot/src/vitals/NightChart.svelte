<script lang="ts">
  import type { Night, Phase } from '../api/vitals'
  import { clock, spanText } from '../words/format'
  import { w } from '../words'
  import { colourOf, PHASES } from './units'

  /** One night from start to end, with a row for each phase that it has. */
  let { night }: { night: Night } = $props()

  const ORDER = ['awake', 'rem', 'light', 'deep', 'asleep', 'in_bed'] as const
  const rows = $derived(ORDER.map((phase) => ({ phase, spans: night.phases.filter((span) => span.phase === phase) })).filter(({ spans }) => spans.length))
  const percent = (milliseconds: number) => `${(100 * milliseconds) / (night.end - night.start)}%`
  const colour = (phase: string) => PHASES[phase as Phase] ?? (phase === 'asleep' ? colourOf('sleep') : '--edge')
</script>

<figure data-testid="night">
  <figcaption><b class="num">{spanText(night.counted * 1000)}</b> {night.asleep ? w.vitals.asleep : w.vitals.onlyInBed}</figcaption>
  <dl class="small">
    {#each rows as { phase, spans } (phase)}
      <dt>{w.vitals.phases[phase]}</dt>
      <dd class="track" aria-hidden="true">
        {#each spans as { start, end } (start)}<i style:left={percent(start - night.start)} style:width={percent(end - start)} style:background="var({colour(phase)})"></i>{/each}
      </dd>
      <dd class="num dim length">{spanText(spans.reduce((sum, span) => sum + span.end - span.start, 0))}</dd>
    {/each}
  </dl>
  <p class="small dim num"><span>{clock(night.start, night.zone)}</span> <span>{clock(night.end, night.zone)}</span></p>
</figure>

<style>
  figure {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: var(--s4) var(--s8);
  }

  figcaption,
  dl {
    grid-column: 1 / -1;
  }

  dl {
    display: grid;
    grid-template-columns: subgrid;
    align-items: center;
  }

  .track {
    position: relative;
    height: 24px;
    border-bottom: 1px solid var(--line);
    direction: ltr;
  }

  i {
    position: absolute;
    inset-block: 3px;
    min-width: 1px;
    border-radius: 2px;
  }

  .length {
    text-align: end;
  }

  p {
    display: flex;
    grid-column: 2;
    justify-content: space-between;
  }
</style>
