<script lang="ts">
  import MoveRight from '@lucide/svelte/icons/move-right'
  import TrendingDown from '@lucide/svelte/icons/trending-down'
  import TrendingUp from '@lucide/svelte/icons/trending-up'
  import { w } from '../words'
  import type { Trend } from './trend'
  import { colourOf, kindName } from './units'

  /** The daily average of each kind, and its change since the period before. Without `isLoaded`, a card is still empty. */
  let { cards }: { cards: { kind: string; isLoaded: boolean; trend: Trend | undefined }[] } = $props()

  const ICONS = { up: TrendingUp, down: TrendingDown, same: MoveRight }
</script>

<ul aria-label={w.vitals.summary} data-testid="summary">
  {#each cards as { kind, isLoaded, trend } (kind)}
    <li data-testid="trend-{kind}">
      <span class="small name"><i class="dot" style:--c="var({colourOf(kind)})"></i>{kindName(kind)}<span class="dim">{trend ? w.vitals.averageIn(trend.year) : ''}</span></span>
      <b class={['num', { dim: !trend }]}>{trend?.value ?? (isLoaded ? w.vitals.gap : '')}</b>
      <span class="small dim change">
        {#if trend?.change}
          {const Icon = $derived(ICONS[trend.change.direction])}
          <Icon size={16} strokeWidth={1.75} aria-hidden="true" />{trend.change.text}
        {:else if trend}{w.vitals.noTrend}{/if}
      </span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(150px, 1fr));
    gap: var(--s8);
    margin-top: var(--s16);
  }

  li {
    display: grid;
    align-content: start;
    min-height: 94px;
    padding: var(--s8) var(--s12);
    border: 1px solid var(--line);
    border-radius: var(--r);
    background: var(--sheet);
  }

  b {
    font: 640 var(--t32);
    letter-spacing: -0.028em;
  }

  .name {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 6px;
  }

  .change {
    display: flex;
    gap: 6px;
  }

  .change :global(svg) {
    flex: none;
    margin-top: 2px;
  }

  @media (max-width: 1100px) {
    b {
      font: 640 var(--t20);
    }
  }
</style>
