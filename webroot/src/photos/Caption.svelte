<script lang="ts">
  import ScanFace from '@lucide/svelte/icons/scan-face'
  import { type Photo, viewerZone } from '../api/photos'
  import { fullDay, isoOf } from '../words/format'
  import { personId } from '../logic/people'
  import { whenOf, whereOf } from '../logic/photos'
  import { places } from '../state/places.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import SmallMap from './SmallMap.svelte'
  import { viewer } from './viewer.svelte'

  /** When and where the photo in the viewer was taken, and who is in it. */
  let { photo: shown, people, isIncomplete }: { photo: Photo; people: string[]; isIncomplete: boolean } = $props()

  $effect(() => void (shown.place && places.load()))

  const when = $derived(whenOf(shown, viewerZone()))
  const day = $derived(shown.day ?? (when && isoOf(when.day)))
  const at = $derived(whereOf(shown))
  const place = $derived(places.all?.find(({ id }) => id === shown.place))
  const town = $derived(shown.town && !place?.name.includes(shown.town) ? shown.town : '')
  const point = (name: string) => () => (viewer.pointedName = name)
</script>

<div class="text" aria-live="polite">
  <h2><bdi>{shown.title || w.entries.untitled.photo}</bdi></h2>
  <p data-testid="photo-caption">
    {when ? `${fullDay(when.day)}, ${when.clock}` : w.photos.undated}{place || town ? '. ' : ''}{#if place}<a href={href('place', place.id)}>{place.name}</a>{town && ', '}{/if}{town}
    {#if shown.inferredAt}<span class="small" title={w.photos.inferred} data-testid="inferred">{w.photos.inferredMark}</span>{/if}
  </p>
  {#if people.length}
    <p class="people" data-testid="photo-people">{#each new Set(people) as name, i (name)}{i ? ', ' : ''}<a href={href('people', personId('photos', name))} onpointerenter={point(name)} onpointerleave={point('')} onfocus={point(name)} onblur={point('')}><bdi>{name}</bdi></a>{/each}</p>
  {/if}
  {#if isIncomplete}<p class="small">{w.photos.incomplete}</p>{/if}
</div>
{#if viewer.faces.length}
  <button class="button icon" aria-label={w.photos.showFaces} title={w.photos.showFaces} aria-pressed={viewer.showsFaces} onclick={() => (viewer.showsFaces = !viewer.showsFaces)} data-testid="show-faces"><ScanFace size={20} strokeWidth={1.75} /></button>
{/if}
{#if day}<a class="button" href={href('day', day)}>{w.photos.openDay}</a>{/if}
{#if at}<SmallMap {at} isInferred={!shown.at} />{/if}

<style>
  .text {
    flex: 1;
    min-width: 0;
  }

  h2 {
    overflow: hidden;
    font: 620 var(--t20);
    white-space: nowrap;
    text-overflow: ellipsis;
  }

  .people {
    max-height: 20vh;
    overflow-y: auto;
  }

  p a {
    text-decoration: underline;
    text-underline-offset: 4px;
  }

  span {
    padding: 0 6px;
    border: 1px dashed var(--dim);
    border-radius: 4px;
    white-space: nowrap;
  }

  @media (max-width: 700px) {
    .text {
      flex-basis: 100%;
    }
  }
</style>
