<script lang="ts">
  import type { PhotoCluster } from '../api/photos'
  import { count } from '../logic/format'
  import { offsetIn } from '../logic/geo'
  import { labelOf, type Marker, markersOf } from '../logic/photos'
  import type { View } from '../logic/url'
  import { w } from '../words'
  import Tile from './Tile.svelte'

  interface Props {
    clusters: PhotoCluster[]
    view: View
    onopen: (marker: Marker) => void
    width?: number
    height?: number
  }
  /** Photos over a map. Each stands above its position, so that it does not hide the place. */
  let { clusters, view, onopen, width = $bindable(0), height = $bindable(0) }: Props = $props()

  const size = $derived(width <= 700 ? 52 : 68)
  const zoom = $derived(Math.floor(view.zoom * 4) / 4)
  const markers = $derived(markersOf(clusters, zoom, size + 16))
</script>

<div class="markers" style:--size="{size}px" bind:clientWidth={width} bind:clientHeight={height}>
  {#each markers as marker (marker.photo.id)}
    {@const [x, y] = offsetIn(view, marker.at)}
    {@const isInferred = marker.clusters.every((cluster) => !cluster.photo.at)}
    {#if Math.abs(x) < width / 2 && Math.abs(y - size / 2) < height / 2}
      <div class="marker" class:inferred={isInferred} style:translate="{x}px {y}px" title={isInferred ? w.photos.inferred : undefined}>
        <Tile photo={marker.photo} label={marker.count > 1 ? w.photos.marker(marker.count, labelOf(marker.photo)) : labelOf(marker.photo)} data-testid="photo-marker" onclick={() => onopen(marker)}>
          {#if marker.count > 1}<b class="small num" aria-hidden="true">{count(marker.count)}</b>{/if}
        </Tile>
      </div>
    {/if}
  {/each}
</div>

<style>
  .markers {
    position: absolute;
    inset: 0;
    overflow: clip;
    isolation: isolate;
    pointer-events: none;
  }

  .marker {
    position: absolute;
    inset: auto auto calc(50% + 22px) calc(50% - var(--size) / 2);
    width: var(--size);
    height: var(--size);
    padding: 2px;
    border-radius: 6px;
    background: var(--sheet);
    box-shadow: var(--shadow);
    pointer-events: auto;
  }

  .marker::after {
    content: '';
    position: absolute;
    inset: 100% auto auto 50%;
    height: 22px;
    border-left: 1px solid var(--text);
    pointer-events: none;
  }

  .inferred {
    outline: 1.5px dashed var(--text);
  }

  .inferred::after {
    border-left-style: dashed;
  }

  b {
    position: absolute;
    inset: -10px -10px auto auto;
    padding: 0 6px;
    border-radius: 10px;
    background: var(--text);
    color: var(--ground);
    font-weight: 620;
  }
</style>
