<script lang="ts">
  import type { PhotoCluster } from '../api/photos'
  import { count } from '../words/format'
  import { offsetIn } from '../logic/geo'
  import { labelOf, type Marker, markersOf } from '../logic/photos'
  import type { View } from '../logic/url'
  import { placeMarkers, roomOfMap } from '../map/markers'
  import { w } from '../words'
  import Tile from './Tile.svelte'

  interface Props {
    clusters: PhotoCluster[]
    view: View
    onopen: (marker: Marker) => void
    width?: number
    height?: number
  }
  /** Photos over a map. Each stands beside its position, so that it hides no place. */
  let { clusters, view, onopen, width = $bindable(0), height = $bindable(0) }: Props = $props()

  const size = $derived(width <= 700 ? 52 : 68)
  const zoom = $derived(Math.floor(view.zoom * 4) / 4)
  const markers = $derived(markersOf(clusters, zoom, size + 16))
  const room = roomOfMap()
  const covers = $derived(placeMarkers(markers.map(({ at }) => at), room.discs(), zoom, size))

  $effect(() => {
    room.cover(covers)
    return () => room.cover([])
  })
</script>

<div class="markers" style:--size="{size}px" bind:clientWidth={width} bind:clientHeight={height}>
  {#each markers as marker, i (marker.photo.id)}
    {const [x, y] = $derived(offsetIn(view, marker.at))}
    {const [dx, dy] = $derived(covers[i]?.offset ?? [0, 0])}
    {const isInferred = $derived(marker.clusters.every((cluster) => !cluster.photo.at))}
    {#if Math.abs(x) < width / 2 && Math.abs(y) < height / 2}
      <i class={['stem', { dashed: isInferred }]} style:translate="{x}px {y}px" style:rotate="{Math.atan2(dy, dx)}rad" style:width="{Math.hypot(dx, dy)}px"></i>
      <div class={['marker', { inferred: isInferred }]} style:translate="{x + dx}px {y + dy}px" title={isInferred ? w.photos.inferred : undefined}>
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
    inset: calc(50% - var(--size) / 2) auto auto calc(50% - var(--size) / 2);
    width: var(--size);
    height: var(--size);
    padding: 2px;
    border-radius: 6px;
    background: var(--sheet);
    box-shadow: var(--shadow);
    pointer-events: auto;
  }

  .stem {
    position: absolute;
    z-index: -1;
    top: 50%;
    left: 50%;
    border-top: 1px solid var(--text);
    transform-origin: 0 50%;
  }

  .inferred {
    outline: 1.5px dashed var(--text);
  }

  .dashed {
    border-top-style: dashed;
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
