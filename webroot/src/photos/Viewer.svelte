<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import CirclePlay from '@lucide/svelte/icons/circle-play'
  import Download from '@lucide/svelte/icons/download'
  import FolderPlus from '@lucide/svelte/icons/folder-plus'
  import InfoIcon from '@lucide/svelte/icons/info'
  import Pencil from '@lucide/svelte/icons/pencil'
  import ScanSearch from '@lucide/svelte/icons/scan-search'
  import X from '@lucide/svelte/icons/x'
  import type PhotoSwipe from 'photoswipe'
  import { onMount, untrack } from 'svelte'
  import { ApiError, errorText } from '../api/http'
  import { entry } from '../api/lake'
  import { photoOf, viewerZone } from '../api/photos'
  import { searchStatus } from '../api/search'
  import { bytes, dayOf, isoOf } from '../words/format'
  import { isVideo } from '../logic/photos'
  import { similarTo } from '../logic/search-route'
  import { formatRoute } from '../logic/url'
  import ItemActions from '../parts/ItemActions.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import AlbumDialog from './AlbumDialog.svelte'
  import Caption from './Caption.svelte'
  import { downloadFile } from './download'
  import FavouriteButton from './FavouriteButton.svelte'
  import { isFavouriteKey, toggleFavourites } from './filing'
  import Info from './Info.svelte'
  import { listOf, type PhotoList } from './lists.svelte'
  import { Loaded } from './loaded.svelte'
  import { openSlides } from './slides'
  import { ViewedPhoto } from './viewed.svelte'
  import { viewer } from './viewer.svelte'

  // Shows the photo that the URL names over the whole page.

  /** The controls fade after the mouse has rested for so many milliseconds. */
  const REST = 2000
  let root: HTMLElement
  let slides: PhotoSwipe | undefined
  let list = $state.raw<PhotoList | undefined>()
  let problem = $state('')
  let isQuiet = $state(false)
  let restTimer: ReturnType<typeof setTimeout> | undefined
  /** The ID in the URL that `list` was opened for or has moved to. */
  let shownId: string | undefined

  let hasInfo = $state(false)
  let isCorrecting = $state(false)
  let isFiling = $state(false)

  const listedId = $derived(list?.at(viewer.index)?.id)
  const viewed = new ViewedPhoto(() => list?.at(viewer.index))
  const photo = $derived(viewed.photo)
  /** Without the status, the viewer works all the same. */
  const searchesContent = new Loaded(() => 'status', (_, signal) => searchStatus(signal).then(({ photos }) => photos.state === 'on', () => false), true)
  const similarHref = $derived(searchesContent.value && photo?.file ? formatRoute(similarTo(photo.id)) : undefined)

  /** A link has no list, so the viewer pages through the photo's day. A new photo is an entry before it is in the gallery. */
  async function resolve(id: string): Promise<[PhotoList, number]> {
    try {
      const found = await photoOf(id)
      return await viewer.find(found.day ? { from: found.day, to: isoOf(dayOf(found.day) + 1) } : {}, found)
    } catch (e) {
      if (!(e instanceof ApiError && e.status === 404)) throw e
      const found = await entry(id, viewerZone())
      if (found.kind !== 'media') throw e
      return [listOf([found]), 0]
    }
  }
  async function show(id: string) {
    shownId = id
    problem = ''
    list = viewer.list?.at(viewer.index)?.id === id ? viewer.list : undefined
    if (list) return
    try {
      const [found, index] = await resolve(id)
      if (id === shownId) [viewer.index, viewer.list, list] = [index, found, found]
    } catch (e) {
      if (id === shownId) problem = e instanceof ApiError && [400, 404].includes(e.status) ? w.photos.gone : errorText(e)
    }
  }
  $effect(() => {
    const id = router.route.photo
    if (id && id !== shownId) untrack(() => void show(id))
  })
  $effect(() => {
    const id = listedId
    viewer.isMotion = false
    if (id && id !== shownId) untrack(() => router.route.photo && viewer.replace((shownId = id)))
  })

  $effect(() => {
    viewer.faces = viewed.tags?.faces ?? []
    viewer.pointedName = ''
    return () => (viewer.faces = [])
  })

  function attachSlides(element: HTMLElement) {
    const shown = list
    if (!shown) return
    let isOpen = true
    const events = { changed: (index: number) => (viewer.index = index), closed: () => isOpen && viewer.close(), tapped: () => (isQuiet = !isQuiet) }
    const opened = (slides = untrack(() => openSlides(element, shown, viewer.index, events)))
    return () => {
      isOpen = false
      opened.destroy()
    }
  }

  onMount(() => {
    const opener = document.activeElement as HTMLElement | null
    const behind = document.querySelectorAll<HTMLElement>('.frame, .skip')
    for (const element of behind) element.inert = true
    root.focus()
    return () => {
      shownId = undefined
      clearTimeout(restTimer)
      for (const element of behind) element.inert = false
      opener?.focus({ preventScroll: true })
    }
  })

  function wake(e?: PointerEvent) {
    if (e && e.pointerType !== 'mouse') return
    isQuiet = false
    clearTimeout(restTimer)
    restTimer = setTimeout(() => (isQuiet = !!photo && !isVideo(photo) && !hasInfo), REST)
  }

  /** PhotoSwipe listens on the document too. The page behind listens on the window, and must not react. */
  function onkeydown(e: KeyboardEvent) {
    if (e.ctrlKey || e.metaKey) return
    e.stopPropagation()
    if (e.key === 'Tab') wake()
    if (isFavouriteKey(e) && photo) void toggleFavourites([photo])
    if (e.key === 'i' && photo) hasInfo = !hasInfo
    if (e.key === 'f' && viewer.faces.length) viewer.showsFaces = !viewer.showsFaces
    if (e.key === 'l' && viewed.details?.motion) viewer.isMotion = !viewer.isMotion
    if (e.key === 'Escape' && !list) viewer.close()
    if ((e.key === 'Home' || e.key === 'End') && list && !(e.target instanceof HTMLMediaElement)) slides?.goTo(e.key === 'Home' ? 0 : list.total - 1)
  }

  /** Returns what continues with the next photo once the one at an index is gone. */
  const continueAfter = (gone: number) => () => {
    const before = list
    before?.without(gone).then(async (after) => {
      const index = Math.min(after.total - 1, viewer.index > gone ? viewer.index - 1 : viewer.index)
      const next = index < 0 ? undefined : await after.load(index)
      if (list !== before || !shownId) return
      if (next) [viewer.index, viewer.list, list] = [index, after, after]
      else viewer.close()
    }).catch((e: unknown) => lake.report(e))
  }
</script>

<svelte:document {onkeydown} />

<div class={['viewer', { quiet: isQuiet }]} role="dialog" aria-modal="true" aria-label={w.photos.viewer} tabindex="-1" data-theme="dark" data-testid="viewer" bind:this={root} onpointermove={wake}>
  <header class="controls">
    <button class="button plain icon tool" aria-label={w.photos.close} title={w.photos.close} onclick={() => viewer.close()}><X size={20} strokeWidth={1.75} /></button>
    <p class="num" data-testid="photo-number">{list ? w.photos.number(viewer.index + 1, list.total) : ''}</p>
    {#if viewed.details?.motion}
      <button class="button plain icon tool" aria-label={w.photos.playMotion} title={w.photos.playMotion} aria-pressed={viewer.isMotion} onclick={() => (viewer.isMotion = !viewer.isMotion)} data-testid="play-motion"><CirclePlay size={20} strokeWidth={1.75} /></button>
    {/if}
    {#if photo}
      <FavouriteButton isMarked={!!photo.favourite} onclick={() => toggleFavourites([photo])} />
      <button class="button plain icon tool wide" aria-label={w.photos.addToAlbum} title={w.photos.addToAlbum} onclick={() => (isFiling = true)}><FolderPlus size={20} strokeWidth={1.75} /></button>
      {#if similarHref}<a class="button plain icon tool wide" href={similarHref} aria-label={w.photos.content.similar} title={w.photos.content.similar} data-testid="similar-photos"><ScanSearch size={20} strokeWidth={1.75} /></a>{/if}
      <button class="button plain icon tool" aria-label={w.photos.info} title={w.photos.info} aria-expanded={hasInfo} onclick={() => (hasInfo = !hasInfo)} data-testid="open-info"><InfoIcon size={20} strokeWidth={1.75} /></button>
      <button class="button plain icon tool wide" aria-label={w.photos.correct} title={w.photos.correct} onclick={() => (isCorrecting = true)} data-testid="correct-photo"><Pencil size={20} strokeWidth={1.75} /></button>
      <ItemActions ids={[photo.id]} title={photo.title ?? ''} ondone={continueAfter(viewer.index)} iconsOnly />
    {/if}
    {#if photo?.file}
      {const { id, bytes: size } = $derived(photo.file)}
      {const label = $derived(w.photos.download(size ? bytes(size) : ''))}
      <button class="button plain icon tool" aria-label={label} title={label} data-testid="download" onclick={() => downloadFile(id).catch((e: unknown) => lake.report(e))}><Download size={20} strokeWidth={1.75} /></button>
    {/if}
  </header>
  <div class="slides" {@attach attachSlides}></div>
  {#if problem}<p class="problem" role="alert">{problem}</p>{/if}
  {#if list && viewer.index > 0}
    <button class="controls turn button plain icon tool" aria-label={w.photos.previous} title={w.photos.previous} onclick={() => slides?.prev()}><ChevronLeft size={24} strokeWidth={1.75} /></button>
  {/if}
  {#if list && viewer.index < list.total - 1}
    <button class="controls turn next button plain icon tool" aria-label={w.photos.next} title={w.photos.next} onclick={() => slides?.next()}><ChevronRight size={24} strokeWidth={1.75} /></button>
  {/if}
  {#if photo}<div class="controls caption"><Caption {photo} people={viewed.tags?.people ?? []} isIncomplete={viewed.isIncomplete} /></div>{/if}
  {#if photo && hasInfo}<Info {photo} {similarHref} details={viewed.details} onfile={() => (isFiling = true)} oncorrect={() => (isCorrecting = true)} onclose={() => (hasInfo = false)} />{/if}
  {#if photo && isFiling}<AlbumDialog photos={[photo]} onclose={() => (isFiling = false)} />{/if}
  {#if photo && isCorrecting}
    {#await import('./CorrectionDialog.svelte') then { default: CorrectionDialog }}<CorrectionDialog {photo} onclose={() => (isCorrecting = false)} />{/await}
  {/if}
</div>

<style>
  .viewer {
    position: fixed;
    z-index: 30;
    inset: 0;
    outline: 0;
    background: #000;
    color: var(--text);
  }

  .slides :global(.pswp) {
    z-index: 0;
  }

  .slides :global(.pswp__top-bar) {
    display: none;
  }

  .controls {
    position: absolute;
    z-index: 1;
    transition: opacity var(--slide);
  }

  header,
  .caption {
    display: flex;
    pointer-events: none;
  }

  header > :global(*),
  .caption > :global(*) {
    pointer-events: auto;
  }

  header {
    inset: 0 0 auto;
    align-items: center;
    gap: var(--s8);
    padding: var(--s8) var(--s16) var(--s24);
    background: linear-gradient(#000a, transparent);
  }

  header p {
    margin-inline-end: auto;
  }

  .caption {
    inset: auto 0 0;
    align-items: end;
    justify-content: space-between;
    gap: var(--s8) var(--s24);
    padding: var(--s24) var(--margin) max(var(--margin), env(safe-area-inset-bottom));
    background: linear-gradient(transparent, #000c);
  }

  .turn,
  .turn:hover {
    top: calc(50% - 20px);
    left: var(--s16);
    background: #0006;
  }

  .next,
  .next:hover {
    right: var(--s16);
    left: auto;
  }

  .quiet .controls:not(:has(:focus-visible), :focus-visible) {
    opacity: 0;
  }

  .problem {
    position: absolute;
    inset: 45% var(--s24) auto;
    text-align: center;
  }

  @media (hover: hover) {
    .quiet .controls.controls:hover {
      opacity: 1;
    }
  }

  @media (hover: none) {
    .turn {
      display: none;
    }

    .quiet .controls {
      visibility: hidden;
    }
  }

  @media (max-width: 700px) {
    header {
      gap: 0;
      padding-inline: var(--s8);
    }

    .wide {
      display: none;
    }

    .caption {
      flex-wrap: wrap;
    }
  }
</style>
