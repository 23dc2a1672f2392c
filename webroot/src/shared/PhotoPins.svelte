<script lang="ts">
  import { count } from '../words/format'
  import { offsetIn } from '../logic/geo'
  import type { View } from '../logic/url'
  import { placeMarkers, roomOfMap } from '../map/markers'
  import { w } from '../words'
  import PhotoImage from './PhotoImage.svelte'
  import { type PhotoSource, takenText } from './photos'
  import { groupPhotos, positionOf } from './scene'
  import type { SharedPhoto } from './view'

  interface Props {
    photos: SharedPhoto[]
    source: PhotoSource
    view: View
    width: number
    height: number
    onopen: (photo: SharedPhoto) => void
  }
  /** The photos on the map, beside their positions. */
  let { photos, source, view, width, height, onopen }: Props = $props()

  const SIZE = 48
  const room = roomOfMap()
  const zoom = $derived(Math.floor(view.zoom * 2) / 2)
  const groups = $derived(groupPhotos(photos, zoom, 2 * SIZE))
  const covers = $derived(placeMarkers(groups.map(({ first }) => positionOf(first)), room.discs(), zoom, SIZE))
  $effect(() => room.cover(covers))
</script>

<div style:--size="{SIZE}px">
  {#each groups as { first, count: n }, i (first.id)}
    {const [x, y] = $derived(offsetIn(view, positionOf(first)))}
    {const [dx, dy] = $derived(covers[i]?.offset ?? [0, 0])}
    {#if 2 * Math.abs(x) < width && 2 * Math.abs(y) < height}
      {const label = $derived(w.shared.photo(takenText(first)))}
      <i style:transform="translate({x}px, {y}px) rotate({Math.atan2(dy, dx)}rad)" style:width="{Math.hypot(dx, dy)}px"></i>
      <button class="card" style:translate="{x + dx}px {y + dy}px" aria-label={n > 1 ? w.photos.marker(n, label) : label} data-testid="photo-pin" onclick={() => onopen(first)}>
        <PhotoImage id={first.id} {source} />
        {#if n > 1}<b class="small num" aria-hidden="true">{count(n)}</b>{/if}
      </button>
    {/if}
  {/each}
</div>

<style>
  div {
    position: absolute;
    z-index: 0;
    inset: 0;
    overflow: clip;
    pointer-events: none;
  }

  i,
  button {
    position: absolute;
    inset: 50% auto auto 50%;
  }

  i {
    height: 1px;
    background: var(--text);
    transform-origin: 0;
  }

  button {
    z-index: 1;
    width: var(--size);
    height: var(--size);
    margin: calc(var(--size) / -2);
    border: 2px solid var(--sheet);
    cursor: zoom-in;
    pointer-events: auto;
  }

  b {
    position: absolute;
    right: 0;
    bottom: 0;
    padding: 0 var(--s4);
    border-top-left-radius: 4px;
    background: var(--sheet);
  }
</style>
