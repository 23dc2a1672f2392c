<script lang="ts">
  import { periodLabel } from '../logic/search-query'
  import { formatRoute } from '../logic/url'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { count, dayOf, monthNames } from '../words/format'
  import { buildColumns, type Column } from './columns'

  /** A bar for each year, month or day, which narrows the page to that period. */
  let { days, describe }: { days: Record<string, number>; describe: (count: number) => string } = $props()

  const { unit, columns } = $derived(buildColumns(days, router.route.range))
  const most = $derived(Math.max(...columns.map((column) => column.count)))
  const abbreviate = ({ from }: Column) => ({ year: from.slice(0, 4), month: monthNames()[Number(from.slice(5, 7)) - 1], day: Number(from.slice(8)) })[unit]
  const showLatest = (chart: HTMLElement) => {
    const last = [...chart.querySelectorAll('a')].at(-1)
    if (last) chart.scrollLeft = last.offsetLeft + last.offsetWidth - chart.clientWidth
  }
</script>

{#if columns.length > 1}
  <div class="small num" role="group" aria-label={w.browse.chart} {@attach showLatest} data-testid="time-chart">
    {#each columns as column (column.from)}
      {const { from, to } = $derived(column)}
      {#if column.count}
        {const label = $derived(`${periodLabel({ from: dayOf(from), to: dayOf(to) - 1 })}: ${describe(column.count)}`)}
        <a href={formatRoute({ ...router.route, range: { from, to } })} title={label}>
          <span class="dim" aria-hidden="true">{count(column.count)}</span>
          <i style:height="{(104 * column.count) / most}px"></i>
          <span aria-hidden="true">{abbreviate(column)}</span><span class="visually-hidden">{label}</span>
        </a>
      {:else}<span class="dim" aria-hidden="true">{abbreviate(column)}</span>{/if}
    {/each}
  </div>
{/if}

<style>
  div {
    position: relative;
    display: flex;
    margin-top: var(--s16);
    overflow-x: auto;
  }

  div > * {
    display: grid;
    flex: 1 0 0;
    align-content: end;
    max-width: 128px;
    padding: var(--s4) 2px;
    border-radius: var(--r);
    outline-offset: -2px;
    text-align: center;
  }

  a:hover {
    background: var(--press);
  }

  i {
    min-width: 16px;
    min-height: 2px;
    border-radius: 2px;
    background: var(--town0);
  }
</style>
