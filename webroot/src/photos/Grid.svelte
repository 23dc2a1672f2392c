<script lang="ts">
  import { tick, untrack } from 'svelte'
  import { runAt } from '../logic/gallery'
  import { BLOCK, boxOf, HEADING, layoutOf, lineAt, neighbour, type Section } from '../logic/gallery-layout'
  import { labelOf, monthTitle } from '../logic/photos'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { isFavouriteKey, toggleFavourites } from './filing'
  import type { Gallery } from './lists.svelte'
  import Scrubber from './Scrubber.svelte'
  import type { PhotoSelection } from './selection.svelte'
  import SelectMark from './SelectMark.svelte'
  import Tile from './Tile.svelte'
  import { viewer } from './viewer.svelte'

  interface Props {
    gallery: Gallery
    selection: PhotoSelection
    /** The day to start at, or `undated`. */
    start: string | undefined
    /** Reports the day at the top, in the same form, when scrolling has stopped. */
    onrest: (day: string | undefined) => void
  }
  /** A grid of any length, of which only the rows near the screen exist. */
  let { gallery, selection, start, onrest }: Props = $props()

  const UNDATED = 'undated'
  const OVERSCAN = 400
  /** Milliseconds. Pages that only fly past are not loaded. */
  const [LOAD_DELAY, REST_DELAY] = [40, 300]
  let scroller: HTMLElement
  let width = $state(0)
  let height = $state(0)
  let top = $state(0)
  /** What stays at the top when the width or the photos change: a day, a photo within it, and how far its row is scrolled. */
  let anchor = untrack(() => ({ day: start === UNDATED ? '' : start, offset: 0, scrolled: -HEADING }))

  const layout = $derived(layoutOf(width ? gallery.days : [], gallery.aspects, width, width <= 700 ? 96 : 170))
  const first = $derived(lineAt(layout, top - OVERSCAN)?.first ?? 0)
  const lastLine = $derived(lineAt(layout, top + height + OVERSCAN))
  const end = $derived(lastLine ? lastLine.first + lastLine.count : 0)
  const indexes = $derived(Array.from({ length: Math.max(0, end - first) }, (_, i) => first + i))
  const headings = $derived(layout.sections.filter((section) => section.first < end && section.first + section.count > first))
  const current = $derived(headings.findLast((section) => section.top <= top + 1))
  // The rows on the screen also depend on the shapes of the photos around them.
  const missing = $derived([...indexes, Math.max(0, first - BLOCK), Math.min(gallery.total - 1, end + BLOCK)].find((index) => end > 0 && !gallery.at(index)))

  $effect(() => {
    void lake.dataVersion
    const [list, index] = [gallery, missing]
    if (index === undefined) return
    const timer = setTimeout(() => list.load(index).catch((e: unknown) => lake.report(e, () => void list.load(index))), LOAD_DELAY)
    return () => clearTimeout(timer)
  })

  $effect(() => {
    void lake.dataVersion
    gallery.refreshFavourites(first, end).catch((e: unknown) => lake.report(e))
  })

  $effect(() => {
    const { day, offset, scrolled } = anchor
    const run = day === undefined ? undefined : gallery.days.find(({ key }) => key <= day)
    const y = boxOf(layout, (run?.first ?? 0) + offset).top + scrolled
    if (width && run && Math.abs(y - scroller.scrollTop) >= 1) {
      scroller.scrollTop = y
      top = scroller.scrollTop
    }
  })

  let restTimer: ReturnType<typeof setTimeout> | undefined
  $effect(() => () => clearTimeout(restTimer))
  function onscroll() {
    if (scroller.scrollTop !== top) moved()
  }

  function moved() {
    top = scroller.scrollTop
    const { first: index = 0, top: y = 0 } = lineAt(layout, top + HEADING + 1) ?? {}
    const run = top > 0 ? runAt(gallery.days, index) : undefined
    anchor = { day: run?.key, offset: index - (run?.first ?? index), scrolled: top - y }
    clearTimeout(restTimer)
    restTimer = setTimeout(() => onrest(run && (run.key || UNDATED)), REST_DELAY)
  }

  function jump(y: number) {
    scroller.scrollTop = y
    moved()
  }

  async function focus(index: number) {
    await gallery.load(index).catch((e: unknown) => lake.report(e))
    await tick()
    if (!scroller) return
    const box = boxOf(layout, index)
    jump(Math.max(box.top + box.height - height, Math.min(top, box.top - HEADING)))
    await tick()
    scroller?.querySelector<HTMLElement>(`[data-index="${index}"]`)?.focus({ preventScroll: true })
  }

  function onclick(e: MouseEvent, index: number) {
    if (selection.isActive || e.shiftKey || e.ctrlKey || e.metaKey) selection.toggle(gallery, index, e.shiftKey)
    else viewer.open(gallery, index)
  }

  const isSelected = ({ first: from, count }: Section): boolean => selection.has(gallery.at(from)) && Array.from({ length: count }).every((_, i) => selection.has(gallery.at(from + i)))

  function onkeydown(e: KeyboardEvent, index: number) {
    const photo = gallery.at(index)
    if (isFavouriteKey(e) && photo && !selection.photos.length) return void toggleFavourites([photo])
    if (e.key.toLowerCase() === 'x' && !e.ctrlKey && !e.metaKey) return selection.toggle(gallery, index, e.shiftKey)
    const to = { ArrowLeft: index - 1, ArrowRight: index + 1, ArrowUp: neighbour(layout, index, -1), ArrowDown: neighbour(layout, index, 1), Home: 0, End: gallery.total - 1 }[e.key]
    if (to === undefined || to < 0 || to >= gallery.total || e.altKey || e.metaKey) return
    e.preventDefault()
    void focus(to)
  }

  // After the viewer, the grid continues at the photo that was shown last.
  // The gallery may have been reloaded since the viewer opened.
  async function focusViewed() {
    const photo = viewer.list?.at(viewer.index)
    const index = photo ? await gallery.indexOf(photo) : -1
    if (index >= 0 && scroller) await focus(index)
  }
  const isViewing = $derived(!!router.route.photo)
  let wasViewing = false
  $effect(() => {
    if (wasViewing && !isViewing) untrack(() => focusViewed()).catch((e: unknown) => lake.report(e))
    wasViewing = isViewing
  })
</script>

<div class="grid">
  <div class="scroller" bind:this={scroller} bind:clientHeight={height} {onscroll} data-testid="gallery" aria-busy={missing !== undefined}>
    <div class={['all', { selecting: selection.isActive }]} style:height="{layout.height}px" bind:clientWidth={width}>
      {#each headings as section (section.key)}
        {const isSticky = $derived(section === current && !section.isShort)}
        <div class={['month', { current: isSticky }]} style:top="{isSticky ? 0 : section.top}px" style:left="{section.left}px" style:width="{section.left ? section.width : width}px">
          {#if selection.isActive}
            {const checked = $derived(isSelected(section))}
            <SelectMark label={w.photos.selectOne(monthTitle(section.key))} {checked} isTabStop onclick={() => selection.set(gallery, section.first, section.count, !checked)} />
          {/if}
          <h2>{monthTitle(section.key)} {#if !section.isShort}<span class="dim num">{w.photos.count(section.count)}</span>{/if}</h2>
        </div>
      {/each}
      {#each indexes as index (index)}
        {const box = $derived(boxOf(layout, index))}
        {const photo = $derived(gallery.at(index))}
        <div class={['cell', { selected: selection.has(photo) }]} style:left="{box.left}px" style:top="{box.top}px" style:width="{box.width}px" style:height="{box.height}px">
          {#if photo}
            <Tile {photo} data-index={index} aria-haspopup={!selection.isActive && 'dialog'} aria-pressed={selection.isActive ? selection.has(photo) : undefined}
              onclick={(e) => onclick(e, index)} onkeydown={(e) => onkeydown(e, index)} onsize={(...size) => gallery.reshape(index, ...size)} />
            <div class="mark"><SelectMark label={w.photos.selectOne(labelOf(photo))} checked={selection.has(photo)} onclick={(e) => selection.toggle(gallery, index, e.shiftKey)} /></div>
          {/if}
        </div>
      {/each}
    </div>
  </div>
  {#if layout.height > height && width}<Scrubber {layout} {top} onjump={jump} />{/if}
</div>

<style>
  .grid {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) 52px;
    min-height: 0;
  }

  .scroller {
    padding-inline-start: var(--margin);
    overflow: hidden auto;
    overflow-anchor: none;
    scrollbar-width: none;
    isolation: isolate;
  }

  .all {
    position: relative;
  }

  .month {
    position: absolute;
    z-index: 3;
    display: flex;
    align-items: center;
    height: 44px;
    padding-top: var(--s12);
    background: var(--ground);
  }

  h2 {
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }

  .current {
    position: sticky;
    z-index: 2;
  }

  h2 span {
    margin-inline-start: var(--s8);
    font-weight: 400;
  }

  .cell {
    position: absolute;
    border-radius: 4px;
    background: var(--press);
    user-select: none;
  }

  .selected {
    padding: 8px;
  }

  .mark {
    position: absolute;
    z-index: 1;
    inset: 0 auto auto 0;
    display: none;
  }

  .selecting .mark {
    display: block;
  }

  @media (hover: hover) {
    .cell:hover .mark {
      display: block;
    }
  }

  @media (max-width: 700px) {
    .grid {
      grid-template-columns: minmax(0, 1fr) 44px;
    }
  }
</style>
