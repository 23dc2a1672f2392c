<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { HTMLButtonAttributes } from 'svelte/elements'
  import type { Photo } from '../api/photos'
  import { labelOf } from '../logic/photos'
  import Thumbnail from './Thumbnail.svelte'

  /** A thumbnail as a button that fills its parent. */
  let { photo, fileId, label, onsize, children, ...button }: { photo: Photo; fileId?: string; label?: string; onsize?: (width: number, height: number) => void; children?: Snippet } & HTMLButtonAttributes = $props()
</script>

<button aria-haspopup="dialog" data-testid="photo" {...button}><span class="visually-hidden">{label ?? labelOf(photo)}</span><Thumbnail {photo} {onsize} {...fileId ? { fileId } : {}} />{@render children?.()}</button>

<style>
  button {
    position: relative;
    display: block;
    width: 100%;
    height: 100%;
    padding: 0;
    border: 0;
    border-radius: 4px;
    background: none;
    cursor: pointer;
    transition: filter var(--ease);
  }

  button:hover {
    filter: brightness(1.08);
  }

  button:focus-visible {
    z-index: 1;
  }
</style>
