<script lang="ts">
  import type { Photo, PhotoFilter } from '../api/photos'
  import { galleryHref } from '../logic/photos'
  import { w } from '../words'
  import Strip from './Strip.svelte'
  import { viewer } from './viewer.svelte'

  interface Props {
    title: string
    photos: Photo[]
    total: number
    filter: PhotoFilter
    columns: number
  }
  /** A few photos under a heading, with a link to all of them. */
  let { title, photos, total, filter, columns }: Props = $props()
</script>

{#if total}
  <section data-testid="photo-section">
    <h2>{title} <a class="link" href={galleryHref(filter)}>{w.photos.all(total)}</a></h2>
    <Strip {photos} {columns} onopen={(photo) => viewer.openIn(filter, photo)} />
  </section>
{/if}

<style>
  section {
    margin: var(--s24) 0;
  }

  h2 {
    display: flex;
    justify-content: space-between;
    gap: var(--s16);
    margin-bottom: var(--s8);
  }

  @media print {
    section {
      display: none;
    }
  }
</style>
