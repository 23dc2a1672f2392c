<script lang="ts">
  import { w } from '../words'
  import PhotoImage from './PhotoImage.svelte'
  import { photoLabel, type PhotoSource } from './photos'
  import type { Picture } from './view'

  /** A strip shows one row of photos, spread over the day. Large ones fill a page. */
  let { photos, source, onopen, look = 'small' }: { photos: Picture[]; source: PhotoSource; onopen: (photo: Picture) => void; look?: 'small' | 'strip' | 'large' } = $props()
  const COLUMNS = 4
  const more = $derived(look === 'strip' ? Math.max(0, photos.length - COLUMNS) : 0)
  const shown = $derived(more ? photos.filter((_, i) => (i * COLUMNS) % photos.length < COLUMNS) : photos)
</script>

<ul class={{ strip: look === 'strip', large: look === 'large' }} aria-label={w.shared.photos}>
  {#each shown as photo (photo.id)}
    <li><button aria-label={photoLabel(photo)} data-testid="shared-photo" onclick={() => onopen(photo)}><PhotoImage id={photo.id} {source} /></button>{#if more && photo === shown.at(-1)}<b class="small num" aria-hidden="true">+{more}</b>{/if}</li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(80px, 1fr));
    gap: var(--s4);
    margin: var(--s8) 0;
  }

  button {
    position: relative;
    display: block;
    width: 100%;
    aspect-ratio: 1;
    border: 0;
    border-radius: 4px;
    background: none;
    cursor: zoom-in;
  }

  .large {
    grid-template-columns: repeat(auto-fill, minmax(min(180px, 27vw), 1fr));
  }

  .strip {
    grid-template-columns: repeat(4, minmax(0, 1fr));
    margin-top: 0;
    margin-inline-start: 68px;
  }

  .strip button {
    aspect-ratio: 4 / 3;
  }

  li {
    position: relative;
  }

  b {
    position: absolute;
    inset: 3px 3px auto auto;
    padding: 0 var(--s4);
    border-radius: 4px;
    background: var(--sheet);
    pointer-events: none;
  }
</style>
