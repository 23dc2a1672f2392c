<script lang="ts">
  import { w } from '../words'
  import PhotoImage from './PhotoImage.svelte'
  import { type PhotoSource, takenText } from './photos'
  import type { SharedPhoto } from './view'

  let { photos, source, onopen }: { photos: SharedPhoto[]; source: PhotoSource; onopen: (photo: SharedPhoto) => void } = $props()
</script>

<ul aria-label={w.shared.photos}>
  {#each photos as photo (photo.id)}
    <li><button aria-label={w.shared.photo(takenText(photo))} data-testid="shared-photo" onclick={() => onopen(photo)}><PhotoImage id={photo.id} {source} /></button></li>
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
</style>
