<script lang="ts">
  import ImageOff from '@lucide/svelte/icons/image-off'
  import { whenVisible } from '../photos/visible'
  import { w } from '../words'
  import type { PhotoSource } from './photos'
  import type { PhotoSize } from './view'

  interface Props {
    id: string
    source: PhotoSource
    size?: PhotoSize
    /** Shows the whole photo, instead of filling the parent with it. */
    whole?: boolean
    alt?: string
  }
  /** A photo that is loaded when it comes near the screen. */
  let { id, source, size = 256, whole = false, alt = '' }: Props = $props()

  let isNear = $state(false)
  let url = $state('')
  let hasFailed = $state(false)
  /** The same value does not load again, even if it comes from a new view. */
  const wanted = $derived(isNear ? id : undefined)

  $effect(() => {
    if (!wanted) return
    const stop = new AbortController()
    hasFailed = false
    source.load(wanted, size, stop.signal).then(
      (blob) => stop.signal.aborted || (url = URL.createObjectURL(blob)),
      () => (hasFailed = !stop.signal.aborted),
    )
    return () => {
      stop.abort()
      URL.revokeObjectURL(url)
      url = ''
    }
  })
</script>

<span class={{ whole }} {@attach whenVisible((is) => (isNear = is || !!url))}>
  {#if url}
    <img src={url} {alt} draggable="false" />
  {:else if hasFailed && alt}
    <span class="card" role="alert">{w.shared.photoFailed}</span>
  {:else if hasFailed && !whole}
    <ImageOff size={20} strokeWidth={1.75} aria-hidden="true" />
  {/if}
</span>

<style>
  span:not(.card) {
    position: absolute;
    inset: 0;
    display: grid;
    place-items: center;
    overflow: hidden;
    border-radius: inherit;
  }

  span:not(.whole, .card) {
    background: var(--press);
    color: var(--dim);
  }

  .card {
    padding: var(--s12) var(--s16);
  }

  img {
    position: absolute;
    width: 100%;
    height: 100%;
    object-fit: cover;
  }

  .whole img {
    object-fit: contain;
  }
</style>
