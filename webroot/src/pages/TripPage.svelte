<script lang="ts">
  import * as api from '../api/lake'
  import { photoDays } from '../api/photos'
  import type { DiaryDay } from '../api/types'
  import { boundsOfDay, discsOf, waysOf } from '../day/scene'
  import Notes from '../edit/Notes.svelte'
  import TripActions from '../edit/TripActions.svelte'
  import TopPlays from '../listening/TopPlays.svelte'
  import { dayOf, dayRange, distanceText, isoOf, spanText, weekdayAndDay } from '../words/format'
  import { boundsOf, type LonLat, viewOf } from '../logic/geo'
  import { galleryHref } from '../logic/photos'
  import { dayTopic, modeName, tripTitle } from '../logic/titles'
  import { metresByMode, stopsOf } from '../logic/trail'
  import MapView from '../map/MapView.svelte'
  import { type Colour, type Disc, EMPTY_SCENE, type Scene } from '../map/scene'
  import Pager from '../parts/Pager.svelte'
  import Sheet from '../parts/Sheet.svelte'
  import BookingSection from '../periods/BookingSection.svelte'
  import { PeriodDocuments } from '../periods/documents.svelte'
  import DocumentSection from '../periods/DocumentSection.svelte'
  import HealthSection from '../periods/HealthSection.svelte'
  import PeopleSection from '../periods/PeopleSection.svelte'
  import SpendingSection from '../periods/SpendingSection.svelte'
  import { Loaded } from '../photos/loaded.svelte'
  import PhotoLayer from '../photos/PhotoLayer.svelte'
  import TripDayPhotos from '../photos/TripDayPhotos.svelte'
  import ShareButton from '../sharing/ShareButton.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'

  const life = $derived(lake.life)
  const trip = $derived(life && router.route.id ? life.findLinkedTrip(dayOf(router.route.id)) : undefined)
  const index = $derived(trip && life ? life.trips.indexOf(trip) : -1)
  let days = $state.raw<DiaryDay[]>([])
  let shownTrip = $state.raw<typeof trip>()
  let width = $state(0)
  let height = $state(0)
  let mapWidth = $state(0)
  let idle = $state(false)
  let pointed = $state<number | undefined>()

  $effect(() => {
    const wanted = trip
    if (!wanted) return
    const abort = new AbortController()
    api.diary({ from: isoOf(wanted.from), to: isoOf(wanted.to + 1) }, abort.signal).then(
      (found) => {
        days = found
        shownTrip = wanted
      },
      (e: unknown) => lake.report(e),
    )
    return () => abort.abort()
  })

  const period = $derived(trip && { from: isoOf(trip.from), to: isoOf(trip.to + 1) })
  const photos = new Loaded(() => period, photoDays)
  const documents = new PeriodDocuments(() => period)

  const localBounds = $derived.by(() => {
    const [first, last] = [days[0], days.at(-1)]
    return first && last && { from: first.start, to: last.end }
  })

  const stops = $derived(life && trip && shownTrip?.from === trip?.from ? stopsOf(life, trip, days) : [])
  const all = $derived(stops.flatMap((s) => s.days.flatMap((d) => d.parts)))
  const towns = $derived(stops.filter((s) => !s.isReturn))
  const transit = $derived(stops.reduce((sum, s) => sum + s.transit, 0))
  const ways = $derived(metresByMode(all).filter(([, m]) => m > 5000).slice(0, 3).map(([mode, m]) => w.trip.by(m, mode)))

  const isPhone = $derived(width <= 700)
  /** Towns on a map of the whole trip; in a single town its places. */
  const discs = $derived.by((): Disc[] => {
    if (!life) return []
    if (towns.length < 2) return discsOf(towns.flatMap((s) => s.days.flatMap((d) => d.parts))).map((d) => ({ ...d, radius: Math.min(d.radius, 14) }))
    return [...new Set(towns.map((s) => s.town))].flatMap((town): Disc[] => {
      const t = life.towns[town]
      const nights = towns.reduce((sum, s) => sum + (s.town === town ? s.nights : 0), 0)
      return t ? [{ id: String(town), at: [t.lon, t.lat], radius: 5 + Math.sqrt(nights) * 3.5, colour: `--town${t.hue}` as Colour, name: `${t.name}, ${w.nights(nights)}`, rank: -nights }] : []
    })
  })
  const bounds = $derived.by(() => {
    const places = towns.flatMap((s) => s.days.slice(1).flatMap((d) => d.parts))
    const centres = towns.flatMap((s): LonLat[] => (life?.towns[s.town] ? [[life.towns[s.town]?.lon ?? 0, life.towns[s.town]?.lat ?? 0]] : []))
    return towns.length > 1 ? boundsOf(centres) : boundsOfDay(places.length ? places : all)
  })
  const scene = $derived.by((): Scene => {
    const day = stops.flatMap((s) => s.days).find((d) => d.day === pointed)
    const longest = day?.parts.flatMap((p) => (p.kind === 'stay' ? [p] : [])).toSorted((a, b) => b.to - b.from - (a.to - a.from))[0]
    const rings = longest ? [{ at: [longest.stay.lon, longest.stay.lat] as LonLat, radius: 12 }] : []
    return { ...EMPTY_SCENE, ...waysOf(all), discs, marks: { rings, lines: [] }, names: true, theme: look.theme }
  })
  const padding = $derived(isPhone ? { top: photos.value?.total ? 96 : 44, right: 48, bottom: Math.round(height * 0.56) + 24, left: 48 } : { top: 110, right: 150, bottom: 90, left: 110 })
  const view = $derived(bounds ? viewOf(bounds, mapWidth || width, height, padding, 13) : { lon: 10, lat: 30, zoom: 1 })

  const linkTo = (i: number) => {
    const other = life?.trips[i]
    return other ? href('trip', isoOf(other.from)) : undefined
  }
  const hue = (town: number) => life?.towns[town]?.hue ?? 0
</script>

<div class="with-map" bind:clientWidth={width} bind:clientHeight={height} data-idle={idle && shownTrip?.from === trip?.from}>
  {#if life && trip}
    <Sheet label={tripTitle(life, trip)}>
      <p class="above"><span>{dayRange(trip.from, trip.to)}</span><Pager before={w.trip.before} next={w.trip.next} beforeHref={linkTo(index - 1)} nextHref={linkTo(index + 1)} /></p>
      <ShareButton subject={{ from: isoOf(trip.from), to: isoOf(trip.to), title: tripTitle(life, trip) }} label={w.sharing.share.trip} look="icon" />
      <h1>{tripTitle(life, trip)}</h1>
      <p class="lead">{w.trip.summary(trip.nights - transit, new Set(towns.map((s) => s.town)).size, transit ? [w.lifeEdits.transit(transit), ...ways] : ways)}</p>
      {#if period && photos.value?.total}<p><a class="link" href={galleryHref(period)}>{w.entries.many.photo(photos.value.total)}</a></p>{/if}
      <TripActions {life} {trip} />
      <Notes anchor={{ subject: 'trip', first_day: isoOf(trip.from), last_day: isoOf(trip.to) }} subject={isoOf(trip.from)} />
      <ol class="trail" aria-label={w.trip.days}>
        {#each stops as stop (stop.days[0]?.day)}
          <li style:--c="var(--town{hue(stop.town)})">
            <div class="stop">
              <h2>{stop.isReturn ? w.trip.back : life.towns[stop.town]?.name || w.atSea}</h2>
              {#if !stop.isReturn}<span class="dim">{w.nights(stop.nights)}</span>{/if}
              {#if stop.transit}<span class="dim">{stop.isReturn ? '' : '+ '}{w.lifeEdits.transit(stop.transit)}</span>{/if}
              {#if stop.arrival}<em class="dim">{stop.arrival.mode === 'plane' && stop.arrival.from ? w.trip.from(stop.arrival.from, spanText(stop.arrival.milliseconds)) : `${modeName(stop.arrival)}, ${spanText(stop.arrival.milliseconds)}`}</em>{/if}
            </div>
            {#each stop.days as d (d.day)}
              <a class="day" href={href('day', isoOf(d.day))} onpointerenter={() => (pointed = d.day)} onpointerleave={() => (pointed = undefined)} onfocus={() => (pointed = d.day)} data-testid="trip-day">
                <time class="num">{weekdayAndDay(d.day)}</time><span>{dayTopic(life, d.day, d.parts)}</span><em class="num">{distanceText(d.metres)}</em>
              </a>
              {#if period && photos.value?.days.some(({ day }) => day === isoOf(d.day))}<TripDayPhotos day={d.day} trip={period} />{/if}
            {/each}
          </li>
        {/each}
      </ol>
      {#if period}
        <BookingSection heading={w.payments.bookings} days={period} />
        <SpendingSection filter={{ ...period, trip: 'true' }} />
        <PeopleSection days={period} />
        <DocumentSection {documents} />
        <HealthSection days={period} />
      {/if}
      {#if period && shownTrip?.from === trip.from}<TopPlays scope={period} bounds={localBounds} />{/if}
    </Sheet>
  {:else if life}
    <Sheet label={w.trip.unknown}><p class="above"></p><h1>{w.trip.unknown}</h1><p><a class="link" href="#/trips">{w.trip.all}</a></p>{#if router.route.id && life.has(dayOf(router.route.id))}<p><a class="link" href={href('day', router.route.id)}>{w.lifeEdits.openDay}</a></p>{/if}</Sheet>
  {/if}
  <div class="map-side" bind:clientWidth={mapWidth}>
    {#if width && stops.length}<MapView {scene} start={view} subject={bounds && shownTrip?.from} label={w.trip.map} events={{ idle: (is) => (idle = is) }}>{#snippet overlay(drawn)}{#if period && photos.value?.total}<PhotoLayer filter={period} view={drawn} />{/if}{/snippet}</MapView>{/if}
  </div>
</div>

<style>
  h1 {
    margin-bottom: var(--s8);
    overflow-wrap: anywhere;
  }

  .trail {
    margin: var(--s12) calc(-1 * var(--s24)) 0;
  }

  li {
    position: relative;
    margin-bottom: var(--s12);
  }

  li::before {
    content: '';
    position: absolute;
    z-index: 2;
    inset-inline-start: 24px;
    top: 2px;
    bottom: 2px;
    width: 12px;
    border-radius: 2px;
    background: var(--c);
  }

  .stop {
    position: sticky;
    z-index: 1;
    top: -16px;
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s8);
    padding: var(--s4) var(--s24) var(--s4) 48px;
    background: var(--ground);
  }

  h2 {
    font: 620 var(--t20);
    letter-spacing: -0.012em;
  }

  em {
    margin-inline-start: auto;
    white-space: nowrap;
  }

  .day {
    display: grid;
    grid-template-columns: 60px 1fr auto;
    column-gap: var(--s8);
    padding: 2px var(--s24) 2px 48px;
  }

  .day:hover,
  .day:focus-visible {
    background: var(--press);
  }

  time,
  a em {
    color: var(--dim);
  }

  @media (max-width: 700px) {
    .trail {
      margin: 0 -20px;
    }
  }
</style>
