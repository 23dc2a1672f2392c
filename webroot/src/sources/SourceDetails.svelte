<script lang="ts">
  import type { CoveredSource } from '../api/coverage'
  import { nameSource } from '../logic/coverage'
  import { correct } from '../state/corrections.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import { date, dayOf, dayRange } from '../words/format'

  /** The dates and gaps of a source, and what the user can say about it. */
  let { source }: { source: CoveredSource } = $props()

  const s = w.coverage
  const FEW_GAPS = 5
  const INTERVALS = [7, 30, 60, 90, 180, 365]

  let showsAllGaps = $state(false)
  const { first, last, days } = $derived(source.coverage)
  const gaps = $derived(source.coverage.gaps.map((gap) => ({ ...gap, days: dayOf(gap.last) - dayOf(gap.first) + 1 })))
  const longest = $derived(gaps.toSorted((a, b) => b.days - a.days).slice(0, FEW_GAPS))
  const shownGaps = $derived(gaps.filter((gap) => showsAllGaps || longest.includes(gap)).reverse())
  const intervals = $derived([...new Set([...INTERVALS, source.interval])].filter(Boolean).sort((a, b) => a - b))
  const isEnded = $derived(source.state === 'ended')

  async function saveInterval(select: HTMLSelectElement) {
    const isSaved = await correct([{ kind: 'set-source', source: source.id, interval: Number(select.value), seen: { interval: source.interval } }], s.intervalSaved)
    if (!isSaved) select.value = String(source.interval)
  }

  const toggleEnded = () => correct([{ kind: 'set-source', source: source.id, ended: !isEnded }], (isEnded ? s.resumed : s.ended)(nameSource(source.id, source.name)))
</script>

<p>
  {#if first && last}{s.span(days, date(first), date(last))}{/if}
  {#if source.supply === 'import' && source.refreshed}{s.imported(date(source.refreshed))}{/if}
  {#if source.due}{s.due(date(source.due))}{/if}
</p>
{#if gaps.length}
  <ul aria-label={s.gaps} data-testid="gaps">
    {#each shownGaps as gap (gap.first)}
      <li><a class="link" href={href('day', gap.first)}>{dayRange(dayOf(gap.first), dayOf(gap.last))}</a> <span class="dim num">{s.days(gap.days)}</span></li>
    {/each}
  </ul>
  {#if gaps.length > FEW_GAPS}<button class="link" aria-expanded={showsAllGaps} onclick={() => (showsAllGaps = !showsAllGaps)}>{showsAllGaps ? s.longestGaps : s.allGaps(gaps.length)}</button>{/if}
{/if}
<div class="actions">
  {#if !isEnded}
    <label>
      {s.interval}
      <select class="input" value={source.interval} onchange={(event) => saveInterval(event.currentTarget)}>
        {#each [...intervals, 0] as interval (interval)}<option value={interval}>{s.within(interval)}</option>{/each}
      </select>
    </label>
  {/if}
  <button class="button" onclick={toggleEnded} data-testid="end-source">{isEnded ? s.resume : s.end}</button>
</div>

<style>
  ul {
    margin: var(--s8) 0;
  }

  li {
    padding: 2px 0;
  }

  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s8);
  }

  select {
    width: auto;
  }
</style>
