<script lang="ts">
  import type { History } from '../api/people'
  import { PERSON_KINDS } from '../logic/people'
  import { kindTitle } from '../logic/search-rows'
  import { w } from '../words'
  import { count } from '../words/format'
  import { filterRecords, recordFilter } from './records.svelte'

  /** A bar for each year, divided by kind. Choosing one limits the list of records to that year. */
  let { years }: { years: History['years'] } = $props()

  /** A longer pause gets one empty column, so that a wrong date cannot stretch the chart. */
  const LONGEST_GAP = 10
  const columns = $derived(years.flatMap(({ year, kinds }, i) => {
    const gap = (years[i + 1]?.year ?? year + 1) - year - 1
    const parts = PERSON_KINDS.flatMap((kind) => (kinds[kind] ? [{ kind, records: kinds[kind] }] : []))
    const empty = gap > LONGEST_GAP ? ['…'] : Array.from({ length: gap }, (_, n) => String(year + 1 + n))
    return [{ year: String(year), parts, total: parts.reduce((sum, part) => sum + part.records, 0) }, ...empty.map((label) => ({ year: label, parts: [], total: 0 }))]
  }))
  const most = $derived(Math.max(...columns.map(({ total }) => total)))
  const colourOf = (kind: string) => `var(--town${PERSON_KINDS.indexOf(kind)})`
  const showLatest = (chart: HTMLElement) => void (chart.scrollLeft = chart.scrollWidth)
</script>

<section data-testid="person-years">
  <h2>{w.people.years}</h2>
  <div class="chart small num" {@attach showLatest}>
    {#each columns as { year, parts, total }, i (i)}
      {const label = $derived(`${year}: ${parts.map(({ kind, records }) => w.people.counts[kind]?.(records)).join(', ') || w.people.records(0)}`)}
      {const isChosen = $derived(recordFilter().year === year)}
      <button disabled={!total} aria-pressed={isChosen} title={label} onclick={() => filterRecords({ year: isChosen ? '' : year }, !isChosen)}>
        {#if total}<span class="dim" aria-hidden="true">{count(total)}</span>{/if}
        {#each parts.toReversed() as { kind, records } (kind)}<i style:height="{(96 * records) / most}px" style:background={colourOf(kind)}></i>{/each}
        <span aria-hidden="true">{year}</span><span class="visually-hidden">{label}</span>
      </button>
    {/each}
  </div>
  <p class="legend small" aria-hidden="true">
    {#each PERSON_KINDS.filter((kind) => years.some(({ kinds }) => kinds[kind])) as kind (kind)}<span class="town"><i class="dot" style:--c={colourOf(kind)}></i>{kindTitle(kind)}</span>{/each}
  </p>
</section>

<style>
  .chart {
    display: flex;
    overflow-x: auto;
  }

  button {
    position: relative;
    display: grid;
    flex: 1 0 auto;
    align-content: end;
    gap: 1px;
    max-width: 80px;
    padding: var(--s4);
    border: 0;
    border-radius: var(--r);
    outline-offset: -2px;
    background: none;
  }

  button:enabled:hover,
  [aria-pressed='true'] {
    background: var(--press);
    cursor: pointer;
  }

  button i {
    min-height: 2px;
  }

  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s16);
    margin-top: var(--s8);
  }
</style>
