<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import { untrack } from 'svelte'
  import { ApiError, errorText } from '../api/http'
  import { photoAlbums, photoDays, type PhotoFilter } from '../api/photos'
  import { dayOf, dayRange } from '../words/format'
  import { galleryHref } from '../logic/photos'
  import AlbumActions from '../photos/AlbumActions.svelte'
  import AlbumDialog from '../photos/AlbumDialog.svelte'
  import Albums from '../photos/Albums.svelte'
  import Grid from '../photos/Grid.svelte'
  import { Gallery } from '../photos/lists.svelte'
  import { hasPhotos, Loaded } from '../photos/loaded.svelte'
  import MediaNotice from '../photos/MediaNotice.svelte'
  import OnThisDay from '../photos/OnThisDay.svelte'
  import { PhotoSelection } from '../photos/selection.svelte'
  import SelectionBar from '../photos/SelectionBar.svelte'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  const options = $derived(router.route.options ?? {})
  const filter = $derived<PhotoFilter>({ ...router.route.range, place: options['place'], bbox: options['bbox'], album: options['album'], favourite: options['favourite'] === 'true' ? 'true' : undefined })
  const view = $derived(hasPhotos() ? ['albums', 'today'].find((name) => name === options['view']) : undefined)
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

  const albums = new Loaded(() => (view === 'albums' || filter.album ? 'albums' : undefined), (_, signal) => photoAlbums(signal))
  const album = $derived(albums.value?.find(({ id }) => id === filter.album))
  let isCreating = $state(false)
  const selection = new PhotoSelection()
  $effect(() => {
    void [key, view]
    untrack(() => selection.clear())
  })

  const gallery = $derived(shown?.key === key && !view ? shown.gallery : undefined)
  const tabs = $derived([
    { name: w.photos.everything, href: '#/photos', isCurrent: !view && !filter.album && !filter.favourite },
    { name: w.photos.albums, href: '#/photos?view=albums', isCurrent: view === 'albums' || !!filter.album },
    { name: w.photos.favourites, href: galleryHref({ favourite: 'true' }), isCurrent: !!filter.favourite },
    { name: w.photos.onThisDay, href: '#/photos?view=today', isCurrent: view === 'today' },
  ])
  const chips = $derived([
    ...(filter.from && filter.to ? [{ name: dayRange(dayOf(filter.from), dayOf(filter.to) - 1), without: { from: undefined } }] : []),
    ...(filter.place ? [{ name: places.all?.find(({ id }) => id === filter.place)?.name ?? w.pages.place, without: { place: undefined } }] : []),
    ...(filter.album && albums.value && !album ? [{ name: w.photos.album, without: { album: undefined } }] : []),
    ...(filter.bbox ? [{ name: w.photos.area, without: { bbox: undefined } }] : []),
  ])
  const remember = (at: string | undefined) => router.route.page === 'photos' && !router.route.photo && router.update({ options: { ...options, at: at ?? '' } })
</script>

<div class="photos" data-idle={view === 'albums' ? !!albums.value : !!view || !!gallery || !!problem}>
  <div class="head">
    <div class="title">
      <h1 class={{ 'visually-hidden': selection.isActive }} title={album?.title}>{#if album}<bdi>{album.title}</bdi>{:else}{w.pages.photos}{/if}</h1>
      {#if selection.isActive}
        <SelectionBar {selection} />
      {:else if view === 'albums'}
        <button class="button select" onclick={() => (isCreating = true)}>{w.photos.newAlbum}</button>
      {:else if gallery?.total}
        <p class="dim num" data-testid="photo-total">{w.photos.count(gallery.total)}</p>
        <button class="button select" onclick={() => (selection.isActive = true)} data-testid="start-selection">{w.photos.select}</button>
      {/if}
    </div>
    <div class="filters">
      <nav aria-label={w.photos.views}>
        {#each hasPhotos() ? tabs : [] as { name, href, isCurrent } (href)}<a class={['chip', { on: isCurrent }]} aria-current={isCurrent ? 'page' : undefined} {href}>{name}</a>{/each}
      </nav>
      {#each chips as { name, without }, i (i)}
        <a class="chip on" href={galleryHref({ ...filter, ...without })} aria-label={w.photos.removeFilter(name)}><bdi>{name}</bdi><X size={16} strokeWidth={1.75} aria-hidden="true" /></a>
      {/each}
      {#if album}<AlbumActions {album} {selection} />{/if}
    </div>
    {#if isCreating}<AlbumDialog photos={[]} onclose={() => (isCreating = false)} />{/if}
    {#if album?.ambiguous}<p class="lead dim" data-testid="ambiguous">{w.photos.ambiguous(album.ambiguous)}</p>{/if}
    <MediaNotice />
    {#if problem}
      <p class="lead" role="alert">{problem}</p>
    {:else if gallery && !gallery.total}
      <p class="lead dim" data-testid="no-photos">{album && !album.count ? w.photos.emptyAlbum : chips.length || filter.album ? w.photos.noneHere : filter.favourite ? w.photos.noFavourites : imports.running.length ? w.photos.importing : w.photos.none}</p>
      <p class="actions">{#if chips.length || filter.album || filter.favourite}<a class="button" href="#/photos">{w.photos.showAll}</a>{:else}<a class="button primary" href="#/add">{w.photos.add}</a>{/if}</p>
    {/if}
  </div>
  {#if view}
    <div class="view">{#if view === 'today'}<OnThisDay />{:else if albums.value}<Albums albums={albums.value} />{/if}</div>
  {:else if gallery?.total}
    {#key key}<Grid {gallery} {selection} start={options['at']} onrest={remember} />{/key}
  {/if}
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
    gap: 0 var(--s12);
    min-height: 44px;
  }

  h1 {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .select {
    margin-inline-start: auto;
  }

  nav,
  .filters {
    display: flex;
    gap: var(--s4) var(--s8);
  }

  nav {
    margin-inline: calc(-1 * var(--margin));
    padding: var(--s4) var(--margin);
    overflow-x: auto;
    white-space: nowrap;
    scrollbar-width: none;
  }

  nav a {
    flex: none;
  }

  .filters {
    flex-wrap: wrap;
    align-items: center;
  }

  .filters > a {
    max-width: 100%;
  }

  .chip bdi {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .view {
    flex: 1;
    padding: 0 var(--margin) var(--s24);
    overflow-y: auto;
  }

  .lead {
    max-width: 640px;
    margin-top: var(--s16);
  }
</style>
