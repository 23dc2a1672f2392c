<script lang="ts">
  import type { ShardRegion } from '../api/shards'
  import { toWorld, worldSize } from '../logic/geo'
  import { capitalOf, outlineOf, viewOfRegions } from '../logic/regions'
  import { country } from '../logic/titles'
  import { canvasMap } from '../map/canvasmap'
  import { type Colour, type Disc, EMPTY_SCENE } from '../map/scene'
  import { look } from '../state/look.svelte'
  import { w } from '../words'

  /** The polygons and countries of each shard, in its colour. The map stands still, so that the page scrolls over it. */
  let { regions, colourOf }: { regions: ShardRegion[]; colourOf: (shard: string) => Colour } = $props()
  let width = $state(0)
  let height = $state(0)
  let isDrawn = $state(false)

  const view = $derived(viewOfRegions(regions, width, height))
  const viewBox = $derived.by(() => {
    const [[x, y], size] = [toWorld([view.lon, view.lat]), worldSize(view.zoom)]
    return [x - width / 2 / size, y - height / 2 / size, width / size, height / size].join(' ')
  })
  const discs = $derived(regions.flatMap(({ shard, countries }) => countries.flatMap((code): Disc[] => {
    const at = capitalOf(code)
    return at ? [{ id: code, at, radius: 6, colour: colourOf(shard), name: country(code), rank: 0 }] : []
  })))

  function draw(element: HTMLElement) {
    const map = canvasMap(element, view, { ...EMPTY_SCENE, discs, theme: look.theme }, { idle: (is) => (isDrawn = is) }, '')
    return () => map.destroy()
  }
</script>

<div class="map" role="img" aria-label={w.shards.map} aria-busy={!isDrawn} bind:clientWidth={width} bind:clientHeight={height} data-testid="regions">
  {#if width}
    <div inert {@attach draw}></div>
    <svg {viewBox}>
      {#each regions as region (region)}
        {#if region.area}<path d={outlineOf(region)} style:color="var({colourOf(region.shard)})" data-shard={region.shard} />{/if}
      {/each}
    </svg>
  {/if}
</div>

<style>
  .map {
    position: relative;
    height: min(360px, 60vw);
    margin: var(--s8) 0;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r);
    background: var(--water);
  }

  .map > * {
    position: absolute;
    width: 100%;
    height: 100%;
  }

  path {
    fill: currentcolor;
    fill-opacity: 0.25;
    fill-rule: evenodd;
    stroke: currentcolor;
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }
</style>
