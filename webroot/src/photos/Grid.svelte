<script lang="ts">
  import { tick, untrack } from 'svelte'
  import { HEADING, indexAt, layoutOf, neighbour, positionOf, runAt, sectionAt } from '../logic/gallery'
  import { monthTitle } from '../logic/photos'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import type { Gallery } from './lists.svelte'
  import Scrubber from './Scrubber.svelte'
  import Tile from './Tile.svelte'
  import { viewer } from './viewer.svelte'

  interface Props {
    gallery: Gallery
    /** The day to start at, or `undated`. */
    start: string | undefined
    /** Reports the day at the top, in the same form, when scrolling has stopped. */
    onrest: (day: string | undefined) => void
  }
  /** A grid of any length, of which only the rows near the screen exist. */
  let { gallery, start, onrest }: Props = $props()

  const UNDATED = 'undated'
  const OVERSCAN = 400
  /** Milliseconds. Pages that only fly past are not loaded. */
  const [LOAD_DELAY, REST_DELAY] = [40, 300]
  let scroller: HTMLElement
  let width = $state(0)
  let height = $state(0)
  let top = $state(0)
  /** What stays at the top when the width or the photos change: a day, and a photo within it. */
  let anchor = untrack(() => ({ day: start === UNDATED ? '' : start, offset: 0 }))

  const layout = $derived(layoutOf(gallery.days, width || 1, width <= 700 ? 100 : 160))
  const first = $derived(indexAt(layout, top - OVERSCAN))
  const end = $derived(width ? Math.min(gallery.total, indexAt(layout, top + height + OVERSCAN) + layout.columns) : 0)
  const indexes = $derived(Array.from({ length: Math.max(0, end - first) }, (_, i) => first + i))
  const headings = $derived(layout.sections.filter((section) => section.first < end && section.first + section.count > first))
  const current = $derived(sectionAt(layout, top + 1))
  const missing = $derived(indexes.find((index) => !gallery.at(index)))

  $effect(() => {
    void lake.dataVersion
    const [list, index] = [gallery, missing]
    if (index === undefined) return
    const timer = setTimeout(() => list.load(index).catch((e: unknown) => lake.report(e, () => void list.load(index))), LOAD_DELAY)
    return () => clearTimeout(timer)
  })

  $effect(() => {
    const { day, offset } = anchor
    const run = day === undefined ? undefined : gallery.days.find(({ key }) => key <= day)
    const y = positionOf(layout, (run?.first ?? 0) + offset)[1] - HEADING
    if (width && run) jump(y)
  })

  let restTimer: ReturnType<typeof setTimeout> | undefined
  $effect(() => () => clearTimeout(restTimer))
  function onscroll() {
    top = scroller.scrollTop
    const index = indexAt(layout, top + HEADING + 1)
    const run = top > 0 ? runAt(gallery.days, index) : undefined
    anchor = { day: run?.key, offset: index - (run?.first ?? index) }
    clearTimeout(restTimer)
    restTimer = setTimeout(() => onrest(run && (run.key || UNDATED)), REST_DELAY)
  }

  function jump(y: number) {
    scroller.scrollTop = y
    top = scroller.scrollTop
  }

  async function focus(index: number) {
    const [, y] = positionOf(layout, index)
    jump(Math.max(y + layout.pitch - height, Math.min(top, y - HEADING)))
    await gallery.load(index).catch((e: unknown) => lake.report(e))
    await tick()
    scroller?.querySelector<HTMLElement>(`[data-index="${index}"]`)?.focus({ preventScroll: true })
  }

  function onkeydown(e: KeyboardEvent, index: number) {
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
    if (index >= 0) await focus(index)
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
    <div class="all" style:height="{layout.height}px" style:--size="{layout.pitch - 4}px" bind:clientWidth={width}>
      {#each headings as section (section.key)}
        <h2 style:top="{section === current ? 0 : section.top}px" class:current={section === current}>{monthTitle(section.key)} <span class="dim num">{w.photos.count(section.count)}</span></h2>
      {/each}
      {#each indexes as index (index)}
        {@const [x, y] = positionOf(layout, index)}
        {@const photo = gallery.at(index)}
        <div class="cell" style:left="{x}px" style:top="{y}px">
          {#if photo}<Tile {photo} data-index={index} onclick={() => viewer.open(gallery, index)} onkeydown={(e) => onkeydown(e, index)} />{/if}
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

  h2 {
    position: absolute;
    z-index: 3;
    width: 100%;
    height: 44px;
    padding-top: var(--s16);
    background: var(--ground);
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
    width: var(--size);
    height: var(--size);
    border-radius: 4px;
    background: var(--press);
  }

  @media (max-width: 700px) {
    .grid {
      grid-template-columns: minmax(0, 1fr) 44px;
    }
  }
</style>
