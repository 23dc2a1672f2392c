<script lang="ts">
  import type { Series } from '../api/vitals'
  import { formatRoute } from '../logic/url'
  import { w } from '../words'
  import { routeAt } from './period'
  import { detailText, kindName, MAIN_KINDS, valueText } from './units'

  /** The health values of one day. Each links to its chart. */
  let { values }: { values: Series[] } = $props()
</script>

{#if values.length}
  <ul class="value-cards" aria-label={w.pages.vitals} data-testid="day-values">
    {#each values as series (series.kind)}
      {#each series.points as p (p.date)}
        <li>
          <a href={formatRoute(routeAt('day', p.date, MAIN_KINDS.includes(series.kind) ? undefined : series.kind))}>
            <span class="dim small">{kindName(series.kind)}</span>
            <b class="num">{valueText(series, p.value)}</b>
            <span class="dim small num">{detailText(series, p)}</span>
          </a>
        </li>
      {/each}
    {/each}
  </ul>
{/if}

<style>
  ul {
    margin: var(--s16) 0;
  }
</style>
