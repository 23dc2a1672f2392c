import PhotoSwipe from 'photoswipe'
import 'photoswipe/style.css'
import { mount, unmount } from 'svelte'
import type { PhotoList } from './lists.svelte'
import Slide from './Slide.svelte'

export interface SlideEvents {
  changed(index: number): void
  closed(): void
  tapped(): void
}

/** The height of a video's own controls, where a drag seeks instead of turning the page. */
const CONTROLS = 72

/** Opens PhotoSwipe for swiping, zooming and the keyboard. The slides are components, and the viewer has its own buttons. */
export function openSlides(parent: HTMLElement, list: PhotoList, index: number, events: SlideEvents): PhotoSwipe {
  const pswp = new PhotoSwipe({
    appendToEl: parent, index, loop: false, bgOpacity: 1, preload: [1, 1], showHideAnimationType: 'none', trapFocus: false, returnFocus: false,
    arrowPrev: false, arrowNext: false, close: false, zoom: false, counter: false, wheelToZoom: true, secondaryZoomLevel: (levels) => 2.5 * levels.fit, maxZoomLevel: (levels) => 6 * levels.fit,
    bgClickAction: false, imageClickAction: 'zoom', tapAction: events.tapped,
  })
  const mounted = new Map<object, object>()
  pswp.addFilter('numItems', () => list.total)
  pswp.addFilter('itemData', () => ({ type: 'component' }))
  pswp.addFilter('isContentZoomable', (_, content) => content.width > 0)
  pswp.on('contentLoad', (e) => {
    e.preventDefault()
    const { content } = e
    const onsize = (width: number, height: number) => {
      Object.assign(content, { width, height })
      if (content.slide && content.hasSlide) Object.assign(content.slide, { width, height }).resize()
    }
    content.element = Object.assign(document.createElement('div'), { className: 'pswp__content' })
    mounted.set(content, mount(Slide, { target: content.element, props: { list, index: content.index, onsize } }))
  })
  pswp.on('contentDestroy', ({ content }) => {
    const slide = mounted.get(content)
    if (slide) void unmount(slide)
    mounted.delete(content)
  })
  pswp.on('pointerDown', (e) => {
    const { target, clientY, pointerType } = e.originalEvent
    if (target instanceof HTMLMediaElement && (pointerType === 'mouse' || clientY > target.getBoundingClientRect().bottom - CONTROLS)) e.preventDefault()
  })
  pswp.on('keydown', (e) => {
    if (e.originalEvent.target instanceof HTMLMediaElement && e.originalEvent.key !== 'Escape') e.preventDefault()
  })
  pswp.on('change', () => events.changed(pswp.currIndex))
  pswp.on('close', events.closed)
  pswp.init()
  // The viewer around it is the dialog.
  pswp.element?.removeAttribute('role')
  pswp.scrollWrap?.removeAttribute('aria-roledescription')
  return pswp
}
