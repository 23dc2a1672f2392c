<script lang="ts">
  import type { Strategy } from '../api/shards'
  import { percentText } from '../words/format'
  import { namedCountries } from '../logic/regions'
  import type { Colour } from '../map/scene'
  import { w } from '../words'
  import RegionMap from './RegionMap.svelte'

  /** Which new accounts each shard gets. */
  let { strategy }: { strategy: Strategy } = $props()
  const s = w.shards
  /** Neighbours in this list are easy to tell apart. */
  const HUES = [0, 3, 2, 4, 5, 6, 1, 8, 9, 7]

  const rules = $derived.by((): [shard: string, text: string][] => {
    if (strategy.kind === 'range') return strategy.ranges.map(({ shard, from, to }) => [shard, s.range(from, to)])
    if (strategy.kind === 'hash') {
      const total = Object.values(strategy.buckets).reduce((sum, n) => sum + n, 0)
      return Object.entries(strategy.buckets).map(([shard, n]) => [shard, s.share(percentText((100 * n) / total))])
    }
    return strategy.regions.map(({ shard, countries, area }) => [shard, [...namedCountries(countries).map(({ name }) => name), ...(area ? [s.polygons(area.coordinates.length)] : [])].join(', ')])
  })
  const colourOf = (shard: string): Colour => `--town${HUES[rules.findIndex(([name]) => name === shard) % HUES.length]}`
</script>

<div data-testid="strategy">
  <p>{s.strategies[strategy.kind]} <span class="dim">{s.newOnly}</span></p>
  {#if strategy.kind === 'region'}<RegionMap regions={strategy.regions} {colourOf} />{/if}
  <table class="facts">
    <tbody>
      {#each rules as [shard, text], i (i)}
        <tr>
          <th scope="row"><span class="town">{#if strategy.kind === 'region'}<i class="dot" style:--c="var({colourOf(shard)})"></i>{/if}{shard}</span></th>
          <td>{text}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if strategy.kind === 'region'}<p class="dim">{strategy.fallback ? s.fallback(strategy.fallback) : s.noFallback}</p>{/if}
</div>

<style>
  p {
    padding: var(--s12) 0;
  }

  .facts th {
    padding-inline-end: var(--s16);
    vertical-align: top;
  }
</style>
