<script lang="ts">
  import type { CoveredSource } from '../api/coverage'
  import { type Axis, listStretches, startOf } from '../logic/coverage'

  /** The years of one source. What it covers is filled, and its gaps and its silence until today are hatched. The text beside it has the same facts. */
  let { source, axis }: { source: CoveredSource; axis: Axis } = $props()

  const stretches = $derived(listStretches(source).filter(([, last]) => last >= axis.first))
  const silentUntil = $derived(source.state === 'stopped' ? axis.last : stretches.at(-1)?.[1])
  const percent = (day: number) => (100 * (Math.max(day, axis.first) - axis.first)) / (axis.last + 1 - axis.first)
</script>

{#snippet mark(kind: string, first: number, last: number)}
  <i class={kind} style:left="{percent(first)}%" style:width="{percent(last + 1) - percent(first)}%"></i>
{/snippet}

<div class="bar" aria-hidden="true" data-testid="coverage-bar">
  {#if stretches[0] && silentUntil !== undefined}{@render mark('hatched', stretches[0][0], silentUntil)}{/if}
  {#each stretches as [first, last] (first)}{@render mark('covered', first, last)}{/each}
  {#each axis.years.slice(1) as year (year)}<i class="year" style:left="{percent(startOf(year))}%"></i>{/each}
</div>

<style>
  .bar {
    position: relative;
    height: 20px;
    overflow: hidden;
    border-radius: 2px;
    background: var(--press);
  }

  i {
    position: absolute;
    inset-block: 0;
  }

  .covered {
    min-width: 2px;
    background: var(--dim);
  }

  .year {
    top: 75%;
    width: 1px;
    background: var(--ground);
  }
</style>
