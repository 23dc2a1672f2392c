<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import X from '@lucide/svelte/icons/x'
  import { w } from '../words'
  import PhotoImage from './PhotoImage.svelte'
  import { photoLabel, type PhotoSource, takenText } from './photos'
  import type { Picture } from './view'

  interface Props {
    photos: Picture[]
    photo: Picture
    source: PhotoSource
    /** With undefined, the viewer has closed. */
    onshow: (photo: Picture | undefined) => void
  }
  /** One photo over the whole screen. Its thumbnail stands in until it has loaded. */
  let { photos, photo, source, onshow }: Props = $props()

  /** The pixels that make a swipe. */
  const SWIPE = 50
  const size = Math.max(innerWidth, innerHeight) * devicePixelRatio > 1280 ? 2048 : 1024
  const index = $derived(photos.indexOf(photo))
  let dialog: HTMLDialogElement
  let swipeFrom: number | undefined

  const goTo = (to: number) => photos[to] && onshow(photos[to])

  function onkeydown(e: KeyboardEvent) {
    e.stopPropagation()
    const to = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: photos.length - 1 }[e.key]
    if (to !== undefined && !e.altKey && !e.metaKey) goTo(to)
  }

  /** Two fingers zoom, and one pans a zoomed photo. */
  const ontouchstart = (e: TouchEvent) => (swipeFrom = e.touches.length === 1 && (visualViewport?.scale ?? 1) < 1.05 ? e.touches[0]?.clientX : undefined)
  function ontouchend(e: TouchEvent) {
    const by = swipeFrom === undefined ? 0 : (e.changedTouches[0]?.clientX ?? swipeFrom) - swipeFrom
    if (Math.abs(by) > SWIPE) goTo(index - Math.sign(by))
  }

  $effect(() => dialog.showModal())
</script>

<dialog bind:this={dialog} aria-label={w.photos.viewer} data-theme="dark" data-testid="shared-viewer" onclose={() => onshow(undefined)} {onkeydown} {ontouchstart} {ontouchend}>
  <div class="bar">
    <button class="button plain icon tool" aria-label={w.photos.close} title={w.photos.close} onclick={() => dialog.close()}><X size={20} strokeWidth={1.75} /></button>
    <p class="num" role="status">{w.photos.number(index + 1, photos.length)} <span class="dim small">{takenText(photo)}</span></p>
    <button class="button plain icon tool" aria-label={w.photos.previous} title={w.photos.previous} aria-disabled={index === 0} onclick={() => goTo(index - 1)}><ChevronLeft size={24} strokeWidth={1.75} /></button>
    <button class="button plain icon tool" aria-label={w.photos.next} title={w.photos.next} aria-disabled={index === photos.length - 1} onclick={() => goTo(index + 1)}><ChevronRight size={24} strokeWidth={1.75} /></button>
  </div>
  <div class="picture">
    {#key photo.id}
      <PhotoImage id={photo.id} {source} whole />
      <PhotoImage id={photo.id} {source} whole {size} alt={photoLabel(photo)} />
    {/key}
  </div>
</dialog>

<style>
  dialog[open] {
    display: grid;
    grid-template-rows: auto 1fr;
    width: 100%;
    max-width: none;
    height: 100%;
    max-height: none;
    padding: 0 0 env(safe-area-inset-bottom);
    border-radius: 0;
    background: #000;
  }

  .bar {
    display: flex;
    align-items: center;
    gap: var(--s8);
    padding: var(--s8);
  }

  p {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--s12);
  }

  [aria-disabled='true'] {
    opacity: 0.35;
  }

  .picture {
    position: relative;
  }
</style>
