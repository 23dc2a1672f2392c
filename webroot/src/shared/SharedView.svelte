<script lang="ts">
  import type { Snippet } from 'svelte'
  import { NO_STREETS, type StreetMaps } from '../streets/maps'
  import Album from './Album.svelte'
  import History from './History.svelte'
  import Live from './Live.svelte'
  import type { PhotoLoader, View } from './view'

  interface Props {
    view: View
    loadPhoto: PhotoLoader
    streets?: StreetMaps
    /** Shown below the title. */
    notice?: Snippet
  }
  /** What a share link shows: the visitor's page and the owner's preview. It fills its parent. */
  let { view, loadPhoto, streets = NO_STREETS, notice }: Props = $props()
</script>

{#if view.kind === 'live'}
  <Live {view} {streets} {notice} />
{:else if view.kind === 'album'}
  <Album {view} {loadPhoto} {notice} />
{:else}
  <History {view} {loadPhoto} {streets} {notice} />
{/if}
