<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import { untrack } from 'svelte'
  import { ApiError, errorText } from '../api/http'
  import { photoDays, type PhotoFilter } from '../api/photos'
  import { dayOf, dayRange } from '../logic/format'
  import { galleryHref } from '../logic/photos'
  import Grid from '../photos/Grid.svelte'
  import { Gallery } from '../photos/lists.svelte'
  import MediaNotice from '../photos/MediaNotice.svelte'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  const options = $derived(router.route.options ?? {})
  const filter = $derived<PhotoFilter>({ ...router.route.range, place: options['place'], bbox: options['bbox'] })
  const key = $derived(galleryHref(filter))
  let shown = $state.raw<{ key: string; counts: string; gallery: Gallery } | undefined>()
  let problem = $state('')

  $effect(() => {
    void lake.dataVersion
    const [wanted, of] = [key, untrack(() => filter)]
    const stop = new AbortController()
    photoDays(of, stop.signal).then(
      (days) => {
        const counts = JSON.stringify([days.days, days.undated])
        problem = ''
        if (shown?.key !== wanted || shown.counts !== counts) shown = { key: wanted, counts, gallery: new Gallery(of, days, 'newest') }
      },
      (e: unknown) => {
        if (e instanceof ApiError && [400, 404].includes(e.status)) problem = e.status === 404 ? w.place.unknown : errorText(e)
        else if (!stop.signal.aborted) lake.report(e)
      },
    )
    return () => stop.abort()
  })
  $effect(() => void (filter.place && places.load()))

  const gallery = $derived(shown?.key === key ? shown.gallery : undefined)
  const chips = $derived([
    ...(filter.from && filter.to ? [{ name: dayRange(dayOf(filter.from), dayOf(filter.to) - 1), without: { from: undefined } }] : []),
    ...(filter.place ? [{ name: places.all?.find(({ id }) => id === filter.place)?.name ?? w.pages.place, without: { place: undefined } }] : []),
    ...(filter.bbox ? [{ name: w.photos.area, without: { bbox: undefined } }] : []),
  ])
  const remember = (at: string | undefined) => router.route.page === 'photos' && !router.route.photo && router.update({ options: { ...options, at: at ?? '' } })
</script>

<div class="photos" data-idle={!!gallery || !!problem}>
  <div class="head">
    <div class="title">
      <h1>{w.pages.photos}</h1>
      {#if gallery?.total}<p class="dim num" data-testid="photo-total">{w.photos.count(gallery.total)}</p>{/if}
      {#each chips as { name, without } (name)}
        <a class="chip on" href={galleryHref({ ...filter, ...without })} aria-label={w.photos.removeFilter(name)}>{name}<X size={16} strokeWidth={1.75} aria-hidden="true" /></a>
      {/each}
    </div>
    <MediaNotice />
    {#if problem}
      <p class="lead" role="alert">{problem}</p>
    {:else if gallery && !gallery.total}
      <p class="lead dim" data-testid="no-photos">{chips.length ? w.photos.noneHere : imports.running.length ? w.photos.importing : w.photos.none}</p>
      <p class="actions">{#if chips.length}<a class="button" href="#/photos">{w.photos.showAll}</a>{:else}<a class="button primary" href="#/add">{w.photos.add}</a>{/if}</p>
    {/if}
  </div>
  {#if gallery?.total}{#key key}<Grid {gallery} start={options['at']} onrest={remember} />{/key}{/if}
</div>

<style>
  .photos {
    display: flex;
    flex-direction: column;
    height: 100%;
  }

  .head {
    padding: var(--s16) var(--margin) 0;
  }

  .title {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--s4) var(--s12);
  }

  .lead {
    max-width: 640px;
    margin-top: var(--s16);
  }
</style>
