<script lang="ts">
  import type { Album } from '../api/photos'
  import { dayOf, dayRange } from '../words/format'
  import { galleryHref } from '../logic/photos'
  import { w } from '../words'
  import Thumbnail from './Thumbnail.svelte'

  /** The albums as cards that lead to their photos. */
  let { albums }: { albums: Album[] } = $props()
</script>

<ul data-testid="albums">
  {#each albums as { id, title, count = 0, firstDay, lastDay, cover } (id)}
    <li>
      <a href={galleryHref({ album: id })}>
        <div aria-hidden="true">{#if cover}<Thumbnail photo={cover} />{/if}</div>
        <b dir="auto">{title}</b>
        <span class="small dim num">{w.photos.count(count)}{firstDay && lastDay ? `, ${dayRange(dayOf(firstDay), dayOf(lastDay))}` : ''}</span>
      </a>
    </li>
  {/each}
</ul>
{#if !albums.length}<p class="lead dim">{w.photos.noAlbums}</p>{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(220px, 40vw), 1fr));
    gap: var(--s24) var(--s16);
    margin-top: var(--s16);
  }

  a {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    overflow-wrap: anywhere;
  }

  div {
    margin-bottom: var(--s8);
    border-radius: 4px;
    background: var(--press);
    aspect-ratio: 4 / 3;
  }
</style>
