<script lang="ts">
  import type { Photo } from '../api/photos'
  import { count } from '../words/format'
  import Tile from './Tile.svelte'

  interface Props {
    photos: Photo[]
    columns: number
    /** How many further photos the last tile mentions. */
    more?: number
    onopen: (photo: Photo) => void
  }
  /** Photos in rows. */
  let { photos, columns, more = 0, onopen }: Props = $props()
</script>

<div style:--columns={columns} data-testid="photo-strip">
  {#each photos as photo, i (photo.id)}
    <div><Tile {photo} onclick={() => onopen(photo)}>{#if more > 0 && i === photos.length - 1}<b class="small num" aria-hidden="true">+{count(more)}</b>{/if}</Tile></div>
  {/each}
</div>

<style>
  div:has(> div) {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: var(--s4);
  }

  div > div {
    aspect-ratio: 4 / 3;
  }

  b {
    position: absolute;
    inset: 3px 3px auto auto;
    padding: 0 5px;
    border-radius: 4px;
    background: #000b;
    color: #fff;
    font-weight: 620;
  }
</style>
