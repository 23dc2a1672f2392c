<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import Maximize from '@lucide/svelte/icons/maximize'
  import type { Snippet } from 'svelte'
  import { dayOf, dayRange, distanceText, fullDay, weekdayAndDay } from '../words/format'
  import { boundsOf, viewOf } from '../logic/geo'
  import { type Disc, EMPTY_SCENE, type Marks, nearestFor, type Scene } from '../map/scene'
  import { look } from '../state/look.svelte'
  import type { StreetMaps } from '../streets/maps'
  import { w } from '../words'
  import Layout from './Layout.svelte'
  import PhotoGrid from './PhotoGrid.svelte'
  import PhotoPins from './PhotoPins.svelte'
  import { PhotoSource } from './photos'
  import PhotoViewer from './PhotoViewer.svelte'
  import { boundsOfDay, discId, discsOf, isRoute, pointsOf, positionOf, type Step, stepsOf, townColours, unwrapped, waysOf } from './scene'
  import Steps from './Steps.svelte'
  import { boundsOfStops, stopsOf, topicOf } from './stops'
  import type { PhotoLoader, Picture, SharedDay, View } from './view'

  /** A shared day or trip. */
  let { view, loadPhoto, streets, notice }: { view: View; loadPhoto: PhotoLoader; streets: StreetMaps; notice: Snippet | undefined } = $props()

  const s = w.shared
  const source = new PhotoSource((id, size) => loadPhoto(id, size))
  /** `clicks` makes the map move even to what was chosen already. */
  let choice = $state.raw<{ date?: string | undefined; step?: Step | undefined; showsAll?: boolean; clicks: number }>({ clicks: 0 })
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
  const stops = $derived(stopsOf(view.days))
  const towns = $derived(stops.flatMap(({ stay }) => stay ?? []).filter((stay, i, all) => all.findIndex(({ town }) => town === stay.town) === i))
  /** Towns on a map of the whole trip; in a single town its places. */
  const discs = $derived(day || towns.length < 2 ? discsOf(days, colourOf) : towns.map((stay, rank): Disc => ({ id: discId(stay), at: positionOf(stay), radius: 11, colour: colourOf(stay), name: stay.town, rank })))
  const marks = $derived.by((): Marks => {
    if (!step) return EMPTY_SCENE.marks
    if (isRoute(step)) return { rings: [], lines: [pointsOf(step)] }
    const disc = discs.find(({ id }) => id === discId(step))
    return { rings: [{ at: disc?.at ?? positionOf(step), radius: (disc?.radius ?? 4) + 5 }], lines: [] }
  })
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, names: true, ways, discs, marks })
  const start = $derived.by(() => {
    const whole = view.bounds && unwrapped(view.bounds)
    const bounds = step ? boundsOf(pointsOf(step)) : day ? boundsOfDay(day) : choice.showsAll ? whole : (boundsOfStops(stops) ?? whole)
    const side = Math.min(80, width / 7)
    return bounds ? viewOf(bounds, width, height, { top: photos.length ? 84 : side, right: 88, bottom: side, left: side }, nearestFor(ways.length + discs.length)) : undefined
  })
  const dates = $derived(!view.from ? '' : view.to && view.to !== view.from ? dayRange(dayOf(view.from), dayOf(view.to)) : fullDay(dayOf(view.from)))

  const facts = (metres: number, photoCount: number): string[] => [...(metres ? [distanceText(metres)] : []), ...(photoCount ? [s.photoCount(photoCount)] : [])]
  const open = (photo: Picture | undefined) => (openId = photo?.id)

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
    {#if view.days.length}<button class="button icon" aria-label={s.showAll} title={s.showAll} onclick={() => (choice = { showsAll: true, clicks: choice.clicks + 1 })}><Maximize size={20} strokeWidth={1.75} /></button>{/if}
  {/snippet}
  {#snippet overlay(drawn)}
    <PhotoPins {photos} {source} view={drawn} {width} {height} onopen={open} />
  {/snippet}

  <p class="lead dim" data-testid="shared-facts">{view.days.length ? facts(view.distance_m, allPhotos.length).join(' · ') : s.empty}</p>
  {#if day && view.days.length === 1}
    {#if view.kind === 'trip'}<h2>{fullDay(dayOf(day.date))}</h2>{/if}
    {@render details(day)}
  {:else}
    <ol aria-label={w.trip.days}>
      {#each stops as stop (stop.days[0]?.date)}
        <li style:--c="var({stop.stay ? colourOf(stop.stay) : '--edge'})">
          {#if stop.stay}<div class="stop"><h2>{stop.stay.town || w.atSea}</h2><span class="dim">{dayRange(dayOf(stop.days[0]?.date ?? ''), dayOf(stop.days.at(-1)?.date ?? ''))}</span></div>{/if}
          {#each stop.days as one (one.date)}
            {const isOpen = $derived(one === day)}
            <button class="day" aria-expanded={isOpen} data-testid="shared-day" onclick={() => choose(isOpen ? undefined : one.date)} {@attach (row) => void (isOpen && row.scrollIntoView({ block: 'nearest' }))}>
              <time class="dim num" datetime={one.date} title={fullDay(dayOf(one.date))}>{weekdayAndDay(dayOf(one.date))}</time>
              <span>{topicOf(one, stop, one === stop.days[0] || one === view.days.at(-1))}</span>
              <span class="dim num">{one.distance_m ? distanceText(one.distance_m) : ''}</span>
              <ChevronDown size={20} strokeWidth={1.75} aria-hidden="true" />
            </button>
            {#if isOpen}{@render details(one)}{:else if one.photos.length}<PhotoGrid photos={one.photos} {source} onopen={open} look="strip" />{/if}
          {/each}
        </li>
      {/each}
    </ol>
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

  li {
    margin-bottom: var(--s12);
    padding-inline-start: var(--s12);
    border-inline-start: 12px solid var(--c);
    border-radius: 2px;
  }

  .stop {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s8);
  }

  .stop h2 {
    margin: 0;
    font: 620 var(--t20);
  }

  .day {
    display: grid;
    grid-template-columns: 60px minmax(0, 1fr) auto auto;
    gap: var(--s8);
    width: 100%;
    padding: var(--s8) 0;
    border: 0;
    background: none;
    text-align: start;
    overflow-wrap: anywhere;
    cursor: pointer;
  }

  .day:hover {
    background: var(--press);
  }

  .day :global(svg) {
    color: var(--dim);
  }

  [aria-expanded='true'] :global(svg) {
    rotate: 180deg;
  }
</style>
