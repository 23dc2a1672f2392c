<script lang="ts">
  import { untrack } from 'svelte'
  import { SvelteMap } from 'svelte/reactivity'
  import { type Photo, photoOf } from '../api/photos'
  import { justify } from '../logic/justify'
  import { aspectOf, tileAspect } from '../logic/photos'
  import type { Row } from '../logic/search-rows'
  import { listOf } from '../photos/lists.svelte'
  import Tile from '../photos/Tile.svelte'
  import { viewer } from '../photos/viewer.svelte'
  import type { ResultTicks } from '../selection/result-ticks.svelte'
  import ResultTick from '../selection/ResultTick.svelte'
  import { lake } from '../state/lake.svelte'
  import { serverSearch } from '../state/search.svelte'
  import { w } from '../words'

  /** Photos as in the gallery. The viewer pages through them in the order of the results. */
  let { rows, ticks }: { rows: Row[]; ticks?: ResultTicks | undefined } = $props()

  const GAP = 4
  const PHONE = 500
  let width = $state(0)
  /** A result does not have the photo's shape, so each is loaded. */
  let known = $state.raw(new Map<string, Photo>())
  let knownVersion = -1
  let loadedRows = $state.raw<Row[]>()
  /** Some files report no size, or that before their rotation. */
  const measured = new SvelteMap<string, number>()

  const photos = $derived(rows.map(({ id = '', title }): Photo => known.get(id) ?? { id, title: title.text }))
  const aspects = $derived(photos.map((photo) => measured.get(photo.id) ?? aspectOf(photo)))
  const boxes = $derived.by(() => {
    let top = 0
    return justify(aspects, width, width < PHONE ? 96 : 144, GAP).flatMap(({ first, count, height }) => {
      const y = (top += height + GAP) - height - GAP
      let left = 0
      return aspects.slice(first, first + count).map((aspect) => ({ x: (left += aspect * height + GAP) - aspect * height - GAP, y, width: aspect * height, height }))
    })
  })
  const height = $derived(Math.max(0, ...boxes.slice(-1).map((box) => box.y + box.height)))

  $effect(() => {
    let isCurrent = true
    const version = lake.dataVersion
    const before = version === knownVersion ? untrack(() => known) : undefined
    // A photo that cannot be loaded keeps a default shape, and the viewer gives the reason.
    void Promise.allSettled(rows.map(async ({ id = '' }) => [id, before?.get(id) ?? (await photoOf(id))] as const)).then((loaded) => {
      if (!isCurrent) return
      knownVersion = version
      loadedRows = rows
      known = new Map(loaded.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : [])))
    })
    return () => (isCurrent = false)
  })

  function measure(photo: Photo, { naturalWidth, naturalHeight }: HTMLImageElement) {
    const aspect = tileAspect(naturalWidth, naturalHeight)
    if (Math.abs(aspect / aspectOf(photo) - 1) > 0.05) measured.set(photo.id, aspect)
  }

  function open(id: string, index: number) {
    if (known.has(id)) viewer.open(listOf(photos), index)
    else viewer.link(id)
  }
</script>

<ul bind:clientWidth={width} style:height="{height}px" aria-busy={loadedRows !== rows} data-testid="photo-results">
  {#each rows as row, i (row.key)}
    {const { key, id = '', title, detail, snippet, isGuess } = $derived(row)}
    {const box = $derived(boxes[i])}
    {const photo = $derived(photos[i])}
    {#if box && photo}
      <li class={{ selected: key === serverSearch.selected }} style:left="{box.x}px" style:top="{box.y}px" style:width="{box.width}px" style:height="{box.height}px">
        <Tile {photo} fileId={id} label="{title.text}, {detail}" title={[detail, snippet?.text].filter(Boolean).join('\n')} onloadcapture={(e) => measure(photo, e.target as HTMLImageElement)} onfocus={() => (serverSearch.selected = key)} onclick={() => open(id, i)}>
          {#if isGuess}<span class="guess" data-testid="guess">{w.search.photos.guess}</span>{/if}
        </Tile>
        {#if ticks}<div class="tick"><ResultTick {row} {ticks} /></div>{/if}
      </li>
    {/if}
  {/each}
</ul>

<style>
  ul {
    position: relative;
    margin: var(--s8) 0;
  }

  li {
    position: absolute;
    border-radius: 4px;
    scroll-margin: var(--s40);
  }

  .tick {
    position: absolute;
    z-index: 1;
    top: 0;
    left: 0;
  }

  .guess {
    position: absolute;
    bottom: var(--s4);
    left: var(--s4);
    padding: 0 6px;
    border-radius: 4px;
    background: var(--sheet);
    color: var(--text);
    font: var(--t13);
  }

  .selected {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
</style>
