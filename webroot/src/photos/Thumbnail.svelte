<script lang="ts">
  import Hourglass from '@lucide/svelte/icons/hourglass'
  import ImageOff from '@lucide/svelte/icons/image-off'
  import Play from '@lucide/svelte/icons/play'
  import Star from '@lucide/svelte/icons/star'
  import type { Photo } from '../api/photos'
  import { isVideo, playTime } from '../logic/photos'
  import { Picture } from './picture.svelte'
  import { whenVisible } from './visible'

  interface Props {
    photo?: Photo
    /** The ID to load if the photo's file is not known, as for a search result. */
    fileId?: string
    /** Reports the size of the picture when it has loaded. */
    onsize?: ((width: number, height: number) => void) | undefined
  }
  /** Fills its parent with a small picture, or with the reason why there is none. The parent gives it its name. */
  let { photo, fileId, onsize }: Props = $props()

  let isWanted = $state(false)
  const picture: Picture = new Picture(() => (isWanted ? (fileId ?? photo?.file?.id ?? null) : undefined), 256)
  const Icon = $derived(['media-pending', 'media-not-copied'].includes(picture.code) ? Hourglass : ImageOff)
  // An image can finish loading after its page has been left.
  const measure = (image: HTMLImageElement) => image.isConnected && onsize?.(image.naturalWidth, image.naturalHeight)
</script>

<span class="thumbnail" title={picture.reason || undefined} data-testid={picture.reason ? 'no-thumbnail' : 'thumbnail'} {@attach whenVisible((is) => (isWanted = is || !!picture.url))}>
  {#if picture.url}
    <img src={picture.url} alt="" draggable="false" onload={(e) => measure(e.currentTarget as HTMLImageElement)} />
  {:else if picture.reason}
    <Icon size={20} strokeWidth={1.75} aria-hidden="true" /><span class="reason small">{picture.reason}</span>
  {/if}
  {#if photo && isVideo(photo)}<span class="video small num"><Play size={12} fill="currentColor" aria-hidden="true" />{photo.file?.seconds ? playTime(photo.file.seconds) : ''}</span>{/if}
  {#if photo?.favourite}<span class="favourite"><Star size={16} fill="currentColor" aria-hidden="true" /></span>{/if}
</span>

<style>
  .thumbnail {
    position: relative;
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: var(--s4);
    width: 100%;
    height: 100%;
    overflow: hidden;
    border-radius: 4px;
    background: var(--press);
    color: var(--dim);
    container-type: size;
  }

  img {
    width: 100%;
    height: 100%;
    object-fit: cover;
  }

  .reason {
    display: none;
    max-height: 80px;
    padding: 0 var(--s8);
    overflow: hidden;
    text-align: center;
  }

  @container (min-width: 130px) and (min-height: 110px) {
    .reason {
      display: block;
    }
  }

  .favourite {
    position: absolute;
    inset: auto 5px 5px auto;
    display: flex;
    color: #fff;
    filter: drop-shadow(0 0 2px #000);
  }

  .video {
    position: absolute;
    inset: auto auto 3px 3px;
    display: flex;
    align-items: center;
    gap: 3px;
    min-height: 20px;
    padding: 0 5px;
    border-radius: 4px;
    background: #000b;
    color: #fff;
  }
</style>
