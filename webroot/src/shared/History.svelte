<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import Maximize from '@lucide/svelte/icons/maximize'
  import type { Snippet } from 'svelte'
  import { dayMonth, dayOf, dayRange, distanceText, fullDay, weekdayName } from '../words/format'
  import { boundsOf, viewOf } from '../logic/geo'
  import { EMPTY_SCENE, type Marks, nearestFor, type Scene } from '../map/scene'
  import { look } from '../state/look.svelte'
  import type { StreetMaps } from '../streets/maps'
  import { w } from '../words'
  import Layout from './Layout.svelte'
  import PhotoGrid from './PhotoGrid.svelte'
  import PhotoPins from './PhotoPins.svelte'
  import { PhotoSource } from './photos'
  import PhotoViewer from './PhotoViewer.svelte'
  import { boundsOfDay, discId, discsOf, isRoute, pointsOf, positionOf, type Step, stepsOf, townColours, townsOf, unwrapped, waysOf } from './scene'
  import Steps from './Steps.svelte'
  import type { PhotoLoader, SharedDay, SharedPhoto, View } from './view'

  /** A shared day or trip. */
  let { view, loadPhoto, streets, notice }: { view: View; loadPhoto: PhotoLoader; streets: StreetMaps; notice: Snippet | undefined } = $props()

  const s = w.shared
  const source = new PhotoSource((id, size) => loadPhoto(id, size))
  /** `clicks` makes the map move even to what was chosen already. */
  let choice = $state.raw<{ date?: string | undefined; step?: Step | undefined; clicks: number }>({ clicks: 0 })
  let openId = $state<string | undefined>()
  let width = $state(0)
  let height = $state(0)
  let layout: Layout

  const day = $derived(view.days.length === 1 ? view.days[0] : view.days.find(({ date }) => date === choice.date))
  const step = $derived(day && stepsOf(day).find((one) => one === choice.step))
  const days = $derived(day ? [day] : view.days)
  const allPhotos = $derived(view.days.flatMap((one) => one.photos))
  const photos = $derived(day?.photos ?? allPhotos)
  const openPhoto = $derived(allPhotos.find(({ id }) => id === openId))
  const colourOf = $derived(townColours(view.days))
  const ways = $derived(waysOf(days))
  const discs = $derived(discsOf(days, colourOf))
  const marks = $derived.by((): Marks => {
    if (!step) return EMPTY_SCENE.marks
    if (isRoute(step)) return { rings: [], lines: [pointsOf(step)] }
    const disc = discs.find(({ id }) => id === discId(step))
    return { rings: [{ at: disc?.at ?? positionOf(step), radius: (disc?.radius ?? 4) + 5 }], lines: [] }
  })
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, names: true, ways, discs, marks })
  const start = $derived.by(() => {
    const bounds = step ? boundsOf(pointsOf(step)) : day ? boundsOfDay(day) : view.bounds && unwrapped(view.bounds)
    const side = Math.min(80, width / 7)
    return bounds ? viewOf(bounds, width, height, { top: photos.length ? 84 : side, right: 88, bottom: side, left: side }, nearestFor(ways.length + discs.length)) : undefined
  })
  const dates = $derived(!view.from ? '' : view.to && view.to !== view.from ? dayRange(dayOf(view.from), dayOf(view.to)) : fullDay(dayOf(view.from)))

  const facts = (metres: number, photoCount: number): string[] => [...(metres ? [distanceText(metres)] : []), ...(photoCount ? [s.photoCount(photoCount)] : [])]
  const open = (photo: SharedPhoto | undefined) => (openId = photo?.id)

  function choose(date?: string, chosen?: Step) {
    choice = { date, step: chosen, clicks: choice.clicks + 1 }
    if (chosen) layout.revealMap()
  }

  /** A click on a place shows its first stay. */
  function picked(_: unknown, id: string | undefined) {
    for (const { date, stays } of days) {
      const stay = stays.find((one) => discId(one) === id)
      if (stay) return choose(date, stay)
    }
  }
</script>

{#snippet details(of: SharedDay)}
  <Steps day={of} chosen={step} {colourOf} onchoose={(chosen) => choose(of.date, chosen === step ? undefined : chosen)} />
  {#if of.photos.length}<PhotoGrid photos={of.photos} {source} onopen={open} />{/if}
{/snippet}

<Layout bind:this={layout} bind:width bind:height {view} {streets} {scene} {start} {notice} subject={choice.clicks} events={{ picked }}>
  {#snippet above()}
    <span>{dates}</span>
    {#if day && view.days.length > 1}<button class="link" onclick={() => choose()}>{s.allDays}</button>{/if}
  {/snippet}
  {#snippet tools()}
    {#if view.days.length}<button class="button icon" aria-label={s.showAll} title={s.showAll} onclick={() => choose()}><Maximize size={20} strokeWidth={1.75} /></button>{/if}
  {/snippet}
  {#snippet overlay(drawn)}
    <PhotoPins {photos} {source} view={drawn} {width} {height} onopen={open} />
  {/snippet}

  <p class="lead dim" data-testid="shared-facts">{view.days.length ? facts(view.distance_m, allPhotos.length).join(' · ') : s.empty}</p>
  {#if day && view.days.length === 1}
    {#if view.kind === 'trip'}<h2>{fullDay(dayOf(day.date))}</h2>{/if}
    {@render details(day)}
  {:else}
    <ol class="rows">
      {#each view.days as one (one.date)}
        {@const isOpen = one === day}
        <li {@attach (row) => void (isOpen && row.firstElementChild?.scrollIntoView({ block: 'nearest' }))}>
          <button class="day" aria-expanded={isOpen} data-testid="shared-day" onclick={() => choose(isOpen ? undefined : one.date)}>
            <span><b>{weekdayName(dayOf(one.date))}, {dayMonth(dayOf(one.date))}</b><span class="dim small">{[townsOf(one).join(', '), ...facts(one.distance_m, one.photos.length)].filter(Boolean).join(' · ')}</span></span>
            <ChevronDown size={20} strokeWidth={1.75} aria-hidden="true" />
          </button>
          {#if isOpen}{@render details(one)}{/if}
        </li>
      {/each}
    </ol>
    {#if !day && photos.length}
      <h2>{s.photos}</h2>
      <PhotoGrid {photos} {source} onopen={open} />
    {/if}
  {/if}
</Layout>
{#if openPhoto}<PhotoViewer photos={allPhotos} photo={openPhoto} {source} onshow={open} />{/if}

<style>
  .lead {
    margin: var(--s4) 0 var(--s12);
  }

  h2 {
    margin-top: var(--s16);
  }

  .day {
    display: flex;
    align-items: center;
    justify-content: space-between;
    width: 100%;
    min-height: 48px;
    padding: var(--s8) 0;
    border: 0;
    background: none;
    text-align: start;
    cursor: pointer;
  }

  .day b {
    display: block;
  }

  .day:hover b {
    color: var(--accent);
  }

  .day :global(svg) {
    flex: none;
    color: var(--dim);
  }

  [aria-expanded='true'] :global(svg) {
    rotate: 180deg;
  }
</style>
