<script lang="ts">
  import ImageOff from '@lucide/svelte/icons/image-off'
  import { errorText } from '../api/http'
  import { mediaAccess, type Photo } from '../api/photos'
  import { isSound, isVideo, labelOf } from '../logic/photos'
  import { w } from '../words'
  import FaceMarks from './FaceMarks.svelte'
  import type { PhotoList } from './lists.svelte'
  import { Picture } from './picture.svelte'
  import Player from './Player.svelte'
  import { viewer } from './viewer.svelte'

  interface Props {
    list: PhotoList
    index: number
    /** Reports the size of a still, once its proportions are known. */
    onsize: (width: number, height: number) => void
  }
  /** One photo or video in the viewer. The small thumbnail shows until the large one has arrived. */
  let { list, index, onsize }: Props = $props()

  const LARGE = Math.max(screen.width, screen.height) * devicePixelRatio > 1024 ? 2048 : 1024
  let photo = $state.raw<Photo | undefined>()
  let failure = $state('')
  let where = $state('')
  let image = $state<HTMLImageElement>()

  $effect(() => void list.load(index).then((found) => ((photo = found), (failure = found ? '' : w.photos.gone)), (e: unknown) => (failure = errorText(e))))

  const id = $derived(photo && !isSound(photo) ? (photo.file?.id ?? null) : undefined)
  const isPlayable = $derived(!!photo && (isVideo(photo) || isSound(photo)))
  const small = new Picture(() => id, 256)
  const large = new Picture(() => (isPlayable || Math.abs(index - viewer.index) > 1 ? undefined : id), LARGE)
  const url = $derived(large.url || small.url)
  const reason = $derived(failure || large.reason)

  $effect(() => {
    // Without the answer, the reason is still shown.
    if (id && large.code === 'media-moved') mediaAccess(id).then((access) => (where = access.where ?? ''), () => {})
  })

  let isSized = false
  function measure({ naturalWidth: width, naturalHeight: height }: HTMLImageElement) {
    const original = Math.max(photo?.file?.width ?? 0, photo?.file?.height ?? 0)
    const scale = Math.min(2048, original || 2048) / Math.max(width, height)
    if (!isSized) onsize(Math.round(width * scale), Math.round(height * scale))
    isSized = true
  }
</script>

{#if photo?.file && isPlayable}
  <div class="player">
    {#if index === viewer.index}<Player id={photo.file.id} label={labelOf(photo)} isSound={isSound(photo)} poster={small.url} seconds={photo.file.seconds} />{/if}
  </div>
{:else if photo?.file && viewer.isMotion && index === viewer.index}
  <div class="player motion"><Player id={photo.file.id} label={labelOf(photo)} poster={url} onmotionend={() => (viewer.isMotion = false)} /></div>
{:else}
  {#if photo && url}
    <img class="pswp__img" src={url} alt={labelOf(photo)} draggable="false" data-testid={large.url ? 'large-photo' : undefined} onload={(e) => measure(e.currentTarget as HTMLImageElement)} bind:this={image} />
    {#if image && index === viewer.index}<FaceMarks {image} />{/if}
  {/if}
  {#if reason}
    <p class={{ over: url }} data-testid="photo-problem"><ImageOff size={url ? 20 : 40} strokeWidth={1.5} aria-hidden="true" />{reason} {where && w.photos.wasAt(where)}</p>
  {/if}
{/if}

<style>
  img.pswp__img {
    width: 100%;
    height: 100%;
  }

  .player {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: var(--s12);
    height: 100%;
    padding: 56px 56px 156px;
    text-align: center;
  }

  .player.motion {
    padding: 0;
  }

  .motion :global(p) {
    position: absolute;
    padding: var(--s8) var(--s16);
    border-radius: var(--r);
    background: #000c;
  }

  p {
    position: absolute;
    top: 50%;
    left: 50%;
    display: grid;
    justify-items: center;
    gap: var(--s8);
    width: min(420px, 100vw - 112px);
    padding: var(--s16);
    border-radius: var(--r);
    text-align: center;
    overflow-wrap: anywhere;
    translate: -50% -50%;
  }

  .over {
    background: #000c;
  }

  @media (max-width: 700px), (max-height: 500px) {
    .player {
      padding-inline: 0;
    }
  }

  @media (max-height: 500px) {
    .player {
      padding-block: 0 88px;
    }
  }
</style>
