<script lang="ts">
  import AnswerList from '../answers/AnswerList.svelte'
  import { create as createGeofence } from '../api/geofences'
  import { errorText } from '../api/http'
  import * as api from '../api/lake'
  import Notes from '../edit/Notes.svelte'
  import { count, type DayNumber, isoOf, weekdayLetters } from '../words/format'
  import { including, viewOf } from '../logic/geo'
  import { yearOf } from '../logic/life'
  import { locale } from '../words/locale'
  import { byYear, usualHours } from '../logic/places'
  import { yearColumn } from '../logic/ribbon'
  import Loading from '../map/Loading.svelte'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, type LakeMap, type Scene } from '../map/scene'
  import Sheet from '../parts/Sheet.svelte'
  import SpendingSection from '../periods/SpendingSection.svelte'
  import Highlights from '../photos/Highlights.svelte'
  import { formatCategory, listCategories } from '../places/categories'
  import { placeDiscs } from '../places/discs'
  import NameSuggestions from '../places/NameSuggestions.svelte'
  import PlaceSummary from '../places/PlaceSummary.svelte'
  import HidePlaceButton from '../sharing/HidePlaceButton.svelte'
  import { createNameDraft, describeName, type PlaceName, saveName } from '../places/place-name'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { places } from '../state/places.svelte'
  import { href, router } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  type Shown = Awaited<ReturnType<typeof api.place>>
  const FIRST_HOUR = 6

  const id = $derived(router.route.id ?? '')
  let shown = $state.raw<Shown | undefined>()
  let isUnknown = $state(false)
  let width = $state(0)
  let height = $state(0)
  let map = $state.raw<LakeMap | undefined>()
  let idle = $state(false)

  $effect(() => void places.load())
  $effect(() => {
    void lake.dataVersion
    const abort = new AbortController()
    api.place(id, abort.signal).then(
      (found) => {
        shown = found
        isUnknown = false
      },
      (e: unknown) => {
        if (!abort.signal.aborted) isUnknown = true
      },
    )
    return () => abort.abort()
  })

  const place = $derived(shown?.place)
  const street = $derived(place?.street && !place.name.startsWith(place.street) ? place.street : '')
  const details = $derived([formatCategory(place?.category ?? ''), place?.address ?? street].filter(Boolean).join(' · '))
  const visits = $derived(shown?.visits ?? [])
  const zone = $derived(shown?.zone ?? 'UTC')
  const years = $derived(byYear(visits, zone, lake.life ? yearOf(lake.life.last) : undefined))
  const hours = $derived(usualHours(visits, zone))
  const most = $derived(Math.max(1, ...hours.flat()))

  const draft = $derived(createNameDraft(id, () => ({ name: place?.name ?? '', category: place?.category ?? '' })))

  function rename(e: SubmitEvent) {
    e.preventDefault()
    if (place && draft.isChanged && draft.values.name.trim()) void saveName(draft, place)
    else draft.discard()
  }

  async function takeSuggestion(chosen: PlaceName) {
    Object.assign(draft.values, chosen)
    if (place) await saveName(draft, place)
  }

  async function addGeofence() {
    try {
      const [created] = await createGeofence({ place: id, name: [...(place?.name ?? '')].slice(0, 100).join('') })
      if (created) router.navigate({ page: 'geofences', id: created.id })
    } catch (e) {
      toasts.error(errorText(e), { label: w.geofences.all, run: () => router.navigate({ page: 'geofences' }) })
    }
  }

  /** A mark is too thin to hit. With a keyboard, the list of visits leads to the same days. */
  function openNearestDay(e: MouseEvent & { currentTarget: Element }, days: DayNumber[]) {
    const box = e.currentTarget.getBoundingClientRect()
    const measureGap = (day: DayNumber) => Math.abs(box.left + ((yearColumn(day) + 0.5) / 366) * box.width - e.clientX)
    const [nearest] = days.toSorted((a, b) => measureGap(a) - measureGap(b))
    if (nearest !== undefined) router.navigate({ page: 'day', id: isoOf(nearest) })
  }

  const discs = $derived(placeDiscs(places.all ?? [], id))
  const own = $derived(discs.find((d) => d.id === id))
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, discs, names: true, marks: { rings: own ? [{ at: own.at, radius: own.radius + 5 }] : [], lines: [] }, tiles: { show: 'ways', url: `${location.origin}/api/ways/{z}/{x}/{y}.mvt?place=${id}`, faint: false, isOfPlace: true } })
  /** On a phone the sheet covers the lower part of the map. */
  const padding = $derived({ top: 0, right: 0, bottom: width <= 700 ? Math.round(height * 0.56) : 0, left: 0 })
  const view = $derived(viewOf(including(undefined, [place?.lon ?? 0, place?.lat ?? 0]), width, height, padding, 13.4))
  let fitted: unknown
  $effect(() => {
    if (map && place && fitted && fitted !== place.id) map.show(view)
    if (map) fitted = place?.id
  })
  const focus = (el: HTMLInputElement) => el.select()
</script>

<div class="with-map" bind:clientWidth={width} bind:clientHeight={height} data-idle={idle && place?.id === id}>
  {#if place}
    <Sheet label={place.name}>
      <p class="above">
        <a class="town" href={href('places', `${place.country_code}.${place.town}`)}><i class="dot" style:--c="var(--town{place.hue})"></i>{w.place.in(place.town)}</a>
        {#if !draft.isOpen}<button class="link" onclick={() => draft.open()}>{w.place.rename}</button>{/if}
      </p>
      {#if !draft.isOpen}
        <h1>{place.name}</h1>
      {:else}
        <h1 class="visually-hidden">{place.name}</h1>
        <form onsubmit={rename}>
          <!-- svelte-ignore a11y_autofocus -->
          <input bind:value={draft.values.name} maxlength="200" aria-label={w.places.nameLabel} autofocus onfocus={(e) => focus(e.currentTarget)} onkeydown={(e) => e.key === 'Escape' && draft.leave()} data-testid="rename" />
          <select class="input" bind:value={draft.values.category} aria-label={w.placeNames.category}>
            <option value="">{w.placeNames.noCategory}</option>
            {#each listCategories(draft.seen.category || draft.values.category) as value (value)}<option {value}>{formatCategory(value)}</option>{/each}
          </select>
          <SaveStatus {draft} describe={describeName} />
          <div class="actions"><button class="button primary">{w.save}</button><button type="button" class="button plain" onclick={() => draft.discard()}>{w.cancel}</button></div>
          <NameSuggestions {place} onchoose={takeSuggestion} />
        </form>
      {/if}
      <p class="lead">{#if shown}<PlaceSummary {shown} />{/if}</p>
      {#if details}<p class="dim">{details}</p>{/if}
      <p class="areas"><button class="link" onclick={addGeofence}>{w.geofences.fromPlace}</button><HidePlaceButton {place} /></p>
      <Notes anchor={{ subject: 'place', lon: place.lon, lat: place.lat }} placeId={place.id} subject={id} />
      <Highlights filter={{ place: place.id }} columns={4} rows={2} />
      <h2>{w.place.every}</h2>
      <ol class="years">
        {#each years as y (y.year)}
          <li><span class="num">{y.year}</span>
            <svg viewBox="0 0 366 16" preserveAspectRatio="none" aria-hidden="true" class={{ marked: y.days.length }} onclick={(e) => openNearestDay(e, y.days)}><path d={y.days.map((d) => `M${yearColumn(d) + 0.5} 0v16`).join('')} stroke="var(--town{place.hue})" stroke-width="1.1" /></svg>
            <span class="num">{count(y.visits)}</span></li>
        {/each}
      </ol>
      <h2>{w.place.hours}</h2>
      <div class="hours" role="img" aria-label={w.place.hoursLabel} style:--c="var(--town{place.hue})">
        {#each { length: 7 }, d}
          <span class="small dim">{weekdayLetters()[d]}</span>
          {#each { length: 24 - FIRST_HOUR }, h}<i style:--p="{Math.round(100 * Math.sqrt((hours[(d + locale.firstWeekday) % 7]?.[h + FIRST_HOUR] ?? 0) / most))}%"></i>{/each}
        {/each}
        <span></span>
        {#each { length: 24 - FIRST_HOUR }, h}<span class="small dim num">{h % 3 ? '' : h + FIRST_HOUR}</span>{/each}
      </div>
      <SpendingSection filter={{ place: place.id }} />
      <h2>{w.place.visits}</h2>
      <AnswerList query={{ operation: 'list', subject: 'visits', place_id: place.id }} />
    </Sheet>
  {:else if isUnknown}
    <Sheet label={w.place.unknown}><p class="above"></p><h1>{w.place.unknown}</h1><p><a class="link" href="#/places">{w.place.all}</a></p></Sheet>
  {/if}
  <div class="map-side">
    {#if width && place && places.all}
      <MapView {scene} start={view} bind:map label={w.place.map} events={{ idle: (is) => (idle = is), picked: (_, other) => other && router.navigate({ page: 'place', id: other }) }} />
    {:else if !isUnknown}<Loading />{/if}
  </div>
</div>

<style>
  h1 {
    margin-bottom: var(--s8);
  }

  input {
    width: 100%;
    padding: 0;
    border: 0;
    border-bottom: 2px solid var(--accent);
    outline: 0;
    background: none;
    font: 640 var(--t32);
    letter-spacing: -0.028em;
  }

  select {
    margin-top: var(--s12);
  }

  .areas {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4) var(--s16);
    margin-top: var(--s8);
  }

  form {
    margin-bottom: var(--s16);
  }

  h2 {
    margin: var(--s24) 0 var(--s8);
  }

  .years li {
    display: grid;
    grid-template-columns: 48px 1fr 40px;
    align-items: center;
    height: 22px;
  }

  .years li > :last-child {
    text-align: end;
  }

  .years svg {
    width: 100%;
    height: 16px;
    border-radius: 2px;
    background: var(--press);
  }

  .marked {
    cursor: pointer;
  }

  .hours {
    display: grid;
    grid-template-columns: 24px repeat(18, 1fr);
    gap: 2px;
  }

  .hours i {
    border-radius: 2px;
    background: color-mix(in oklab, var(--c) var(--p), var(--press));
  }
</style>
