<script lang="ts">
  import type { Entry } from '../api/types'
  import { isSound, labelOf } from '../logic/photos'
  import { w } from '../words'
  import { Picture } from './picture.svelte'
  import Player from './Player.svelte'
  import { viewer } from './viewer.svelte'

  /** The picture of an entry, in its card. */
  let { entry }: { entry: Entry } = $props()

  const picture = new Picture(() => (isSound(entry) ? undefined : (entry.file?.id ?? null)), 1024)
</script>

<div data-testid="photo-preview">
  {#if entry.file && isSound(entry)}
    <Player id={entry.file.id} label={labelOf(entry)} isSound />
  {:else if picture.reason}
    <p class="dim">{picture.reason}</p>
  {:else}
    <button class="skeleton" aria-label={w.photos.open} aria-haspopup="dialog" onclick={() => viewer.link(entry.id)}>{#if picture.url}<img src={picture.url} alt="" />{/if}</button>
  {/if}
  {#if entry.inferredAt}<p class="dim small">{w.photos.inferred}</p>{/if}
</div>

<style>
  div {
    display: grid;
    gap: var(--s4);
    margin: var(--s8) 0;
  }

  button {
    height: 200px;
    padding: 0;
    overflow: hidden;
    border: 0;
    cursor: zoom-in;
  }

  img {
    width: 100%;
    height: 100%;
    object-fit: contain;
  }
</style>
