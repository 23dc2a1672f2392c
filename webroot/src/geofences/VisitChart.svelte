<script lang="ts">
  import type { History, Totals } from '../api/geofences'
  import { count, monthNames, spanText } from '../words/format'
  import { yearsOf } from '../logic/geofences'
  import { w } from '../words'

  /** The time inside a geofence as one bar for each year. A year opens into its months. */
  let { months }: { months: History['months'] } = $props()
  const s = w.geofences.history

  const years = $derived(yearsOf(months))
  let chosen = $state<number | undefined>()
  const open = $derived(chosen ?? (years.length === 1 ? years[0]?.year : undefined))
  const longest = (all: Totals[]) => Math.max(1, ...all.map((t) => t.seconds))
  const hours = (seconds: number) => spanText(1000 * (seconds < 36_000 ? seconds : Math.round(seconds / 3600) * 3600))
</script>

{#snippet cells(totals: Totals, most: number)}
  <td class="bar"><span><i style:width="{(100 * totals.seconds) / most}%"></i></span></td>
  <td>{totals.seconds ? hours(totals.seconds) : '–'}</td>
  <td>{count(totals.count)}</td>
{/snippet}

<table class="num" data-testid="visit-chart">
  <thead class="small dim"><tr><th>{s.year}</th><th colspan="2">{s.timeInside}</th><th>{s.visits}</th></tr></thead>
  <tbody>
    {#each years as y (y.year)}
      <tr>
        <th scope="row"><button class="link" aria-expanded={open === y.year} onclick={() => (chosen = open === y.year ? 0 : y.year)}>{y.year}</button></th>
        {@render cells(y, longest(years))}
      </tr>
      {#if open === y.year}
        {#each y.months as month, m (m)}<tr class="month small"><th scope="row">{monthNames()[m]}</th>{@render cells(month, longest(y.months))}</tr>{/each}
      {/if}
    {/each}
  </tbody>
</table>

<style>
  table {
    margin-top: var(--s16);
  }

  td,
  thead th + th {
    padding-inline-start: var(--s12);
    text-align: end;
    white-space: nowrap;
  }

  .bar {
    width: 100%;
  }

  .bar span,
  i {
    display: block;
    height: 14px;
    border-radius: 2px;
    background: var(--press);
  }

  i {
    background: var(--days4);
  }

  .month th {
    padding-inline-start: var(--s8);
  }

  .month :is(span, i) {
    height: 8px;
  }

  .month i {
    background: var(--days3);
  }
</style>
