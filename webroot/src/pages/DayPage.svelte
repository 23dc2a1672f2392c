<script lang="ts">
  import { tick, untrack } from 'svelte'
  import { ApiError } from '../api/http'
  import * as api from '../api/lake'
  import { type Device, devices as recorders } from '../api/settings'
  import type { Bounds, Entry } from '../api/types'
  import { boundsOfDay, discsOf, movesDuring, placemarkDiscs, ringAt, waysOf } from '../day/scene'
  import Actions from '../day/Actions.svelte'
  import { DayData } from '../day/data.svelte'
  import DayDock from '../day/DayDock.svelte'
  import DayPager from '../day/DayPager.svelte'
  import Entries from '../day/Entries.svelte'
  import EntryCard from '../day/EntryCard.svelte'
  import Here from '../day/Here.svelte'
  import Hours from '../day/Hours.svelte'
  import Story from '../day/Story.svelte'
  import Tellers from '../day/Tellers.svelte'
  import DayTools from '../edit/DayTools.svelte'
  import EditLayer from '../edit/EditLayer.svelte'
  import { DayEditor } from '../edit/editor.svelte'
  import EditPanel from '../edit/EditPanel.svelte'
  import Notes from '../edit/Notes.svelte'
  import ProfileQuestion from '../listening/ProfileQuestion.svelte'
  import { areMixed, tellersOf } from '../logic/devices'
  import { entriesOf, withConversations } from '../logic/entries'
  import { type DayNumber, dayOf, fullDay, isoOf } from '../words/format'
  import { including, type LonLat, viewOf } from '../logic/geo'
  import { dayAt, lastKnown, lonLat, type OpenWay, openWayOf, stayAt, withOpenWay } from '../logic/live'
  import { photosAmong, whereOf } from '../logic/photos'
  import { type Part, partsOf } from '../logic/story'
  import { contentTitle, dayTitle, todayTitle, tripTitle, workoutTitle } from '../logic/titles'
  import MapView from '../map/MapView.svelte'
  import { MARKER_ROOM } from '../map/markers'
  import { EMPTY_SCENE, nearestFor, ownDot, type Scene } from '../map/scene'
  import Sheet from '../parts/Sheet.svelte'
  import { PeriodDocuments } from '../periods/documents.svelte'
  import DocumentSection from '../periods/DocumentSection.svelte'
  import PeopleSection from '../periods/PeopleSection.svelte'
  import DayMarkers from '../photos/DayMarkers.svelte'
  import ShareButton from '../sharing/ShareButton.svelte'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { href, router } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import DayValues from '../vitals/DayValues.svelte'
  import { w } from '../words'

  const life = $derived(lake.life)
  const day = $derived<DayNumber>(dayOf(router.route.id ?? isoOf(0)))
  const data = new DayData(() => day)
  const { shown, span, values } = $derived(data)
  const entries = $derived(withConversations(data.entries))
  const days = $derived({ from: isoOf(day), to: isoOf(day + 1) })
  const documents = new PeriodDocuments(() => days)
  const isComplete = $derived(data.isComplete && documents.loaded.isSettled)
  let moment = $state<number | undefined>()
  /** Where somebody clicked on the map to say that they were there. */
  let picked = $state.raw<LonLat | undefined>()
  /** The stay or move whose actions are open. */
  let acting = $state.raw<(Part & { kind: 'stay' | 'move' }) | undefined>()
  let entry = $state.raw<{ entry: Entry; zone: string } | undefined>()
  let hasNote = $state(false)
  let width = $state(0)
  let height = $state(0)
  let mapWidth = $state(0)
  let idle = $state(false)

  const editor = new DayEditor()
  $effect(() => span && editor.load(span))

  const story = $derived(shown?.diary)
  const worked = $derived(story ? partsOf(story) : [])
  /** Where the person is, if that belongs to this day. */
  const here = $derived(devices.here && dayAt(devices.here) === shown?.day ? devices.here : undefined)
  const leftAt = $derived(lastKnown(worked)?.to)
  const movingSource = $derived(here && !stayAt(worked, here) ? devices.carried?.feed : undefined)
  let latestWay = $state.raw<OpenWay | undefined>()
  $effect(() => {
    const source = movingSource
    if (!source || !story || !leftAt || leftAt >= Date.parse(story.end)) return
    const stop = new AbortController()
    api.points({ from: new Date(leftAt).toISOString(), to: story.end }, stop.signal).then((fixes) => (latestWay = openWayOf(fixes, source)), (e: unknown) => lake.report(e))
    return () => stop.abort()
  })
  const openWay = $derived(movingSource && latestWay && leftAt && latestWay.from >= leftAt ? latestWay : undefined)
  const parts = $derived(openWay ? withOpenWay(worked, openWay) : worked)
  const marked = $derived(moment ?? (here && Date.parse(here.time)))
  /** The names of all devices, once a day needs them. */
  let named = $state.raw<Device[] | undefined>()
  const isMixed = $derived(areMixed(parts))
  $effect(() => {
    if (isMixed && !untrack(() => named)) recorders().then((all) => (named = all), (e: unknown) => lake.report(e))
  })
  const tellers = $derived(isMixed && named ? tellersOf(parts, named) : [])
  const homeTown = $derived(life?.towns[life.home(day)]?.name)
  const trip = $derived(life?.trip(day))
  const track = $derived(shown?.track)
  /** Until the day arrives, the previous one must not show under its date. */
  const isLoading = $derived(shown?.day !== day)
  const title = $derived.by(() => {
    if (!shown || isLoading) return w.day.loading
    if (parts.length) return (here ? todayTitle : dayTitle)(life, shown.day, parts)
    if (here) return workoutTitle(entries) ?? (here.town || w.atSea)
    if (!isComplete) return w.day.loading
    if (documents.total) return contentTitle(data.entries, values) ?? w.periods.documents(documents.total)
    return contentTitle(data.entries, values) ?? (track ? w.day.noPlaces : hasNote ? w.periods.withNote : w.day.nothing)
  })
  const hours = $derived(shown?.diary ? Math.round((Date.parse(shown.diary.end) - Date.parse(shown.diary.start)) / 3_600_000) : 24)
  const isPhone = $derived(width <= 700)

  const discs = $derived([...discsOf(parts), ...(editor.panel ? [] : placemarkDiscs(entries))])
  const ways = $derived.by(() => {
    const known = waysOf(worked)
    return { ends: track?.ends ?? known.ends, ways: [...known.ways, ...((track ?? openWay)?.pieces ?? []).map((p) => ({ ...p, mode: 'cycle' as const }))] }
  })
  const marks = $derived(picked ? { rings: [{ at: picked, radius: 9 }], lines: [] } : ringAt(parts, discs, moment))
  const scene = $derived<Scene>({ ...EMPTY_SCENE, ...(!isLoading && { ...ways, discs, marks }), names: true, theme: look.theme, tiles: { show: 'ways', url: `${location.origin}/api/ways/{z}/{x}/{y}.mvt`, faint: true } })
  const selected = $derived(boundsOfDay(acting ? [acting] : entry?.entry.kind === 'workout' ? movesDuring(parts, entry.entry) : []))
  const hasMarkers = $derived(photosAmong(entries).some(whereOf))
  /** The card of a selection covers the left of the map. */
  const padding = $derived(isPhone
    ? { top: hasMarkers ? MARKER_ROOM.phone : 44, right: 96, bottom: Math.round(height * 0.56) + 24, left: 32 }
    : { top: hasMarkers ? MARKER_ROOM.desktop : 56, right: 130, bottom: 48, left: selected ? Math.min(400, mapWidth / 2) : 90 })
  const lived = $derived((track ? track.bounds : boundsOfDay(parts)) ?? entries.reduce<Bounds | undefined>((all, e) => (e.at ? including(all, e.at) : all), undefined))
  const bounds = $derived(editor.focus?.bounds ?? selected ?? (here ? including(lived, lonLat(here)) : lived))
  const view = $derived(bounds ? viewOf(bounds, mapWidth || width, height - (isPhone ? 0 : 180), padding, editor.focus ? 16 : selected ? 15.5 : nearestFor(ways.ways.length + discs.length)) : { lon: 10, lat: 30, zoom: 1.5 })

  /** There is no map without positions, unless one is being added. The layout stays as it is until a day has loaded. */
  let hasMap = $state<boolean | undefined>()
  $effect(() => {
    if (bounds || editor.panel) hasMap = true
    else if (data.isComplete && !isLoading) hasMap = false
  })
  const isAlone = $derived(hasMap === false || (!hasMap && life === null))
  const go = (to: DayNumber) => router.navigate({ page: 'day', id: isoOf(to) })

  function pointAtHour(e: PointerEvent) {
    const b = (e.currentTarget as Element).getBoundingClientRect()
    const [start, end] = [parts[0]?.from, parts.at(-1)?.to]
    if (start === undefined || end === undefined) return
    moment = start + Math.max(0, Math.min(0.9999, (e.clientX - b.left) / b.width)) * (end - start)
  }
  // The actions of a row stand beside it, on a phone at the bottom.
  let opener = $state.raw<HTMLElement | undefined>()
  const actingTop = $derived(opener ? Math.max(0, opener.getBoundingClientRect().top - 72) : 0)
  let picks = $state(false)
  function act(p: Part, row: HTMLElement) {
    if (p.kind === 'gap') editor.open({ ...p, kind: 'add' }, 'add-entry')
    if (p.kind !== 'stay' && p.kind !== 'move') return
    picked = entry = undefined
    acting = acting?.from === p.from ? undefined : p
    opener = row
  }
  function openEntry(e: Entry, zone: string, row: HTMLElement) {
    acting = undefined
    entry = entry?.entry.id === e.id ? undefined : { entry: e, zone }
    opener = row
    router.update({ entry: undefined })
  }
  /** Opens the entry that the URL names and scrolls to its row. The day's list may lack it, for example in another time zone. */
  async function reveal(id: string, zone: string) {
    const found = entries.find((e) => e.id === id) ?? (await api.entry(id, zone))
    if (id !== linked) return
    entry = { entry: found, zone: parts[entriesOf(parts, [found]).findIndex((during) => during.length)]?.zone ?? zone }
    await tick()
    const row = document.querySelector<HTMLElement>(`[data-entry="${CSS.escape(found.id)}"]`)
    row?.scrollIntoView({ block: 'center' })
    opener = row ?? undefined
  }
  const linked = $derived(data.isComplete && !isLoading ? router.route.entry : undefined)
  $effect(() => {
    const id = linked
    if (id) untrack(() => reveal(id, span?.zone ?? 'UTC')).catch((e: unknown) => (e instanceof ApiError && e.status === 404 ? toasts.error(w.search.entryGone) : lake.report(e)))
  })
  /** Whoever came with the keyboard goes on where they were. */
  function close() {
    acting = entry = undefined
    opener?.focus({ preventScroll: true })
    router.update({ entry: undefined })
  }
  $effect(() => {
    void [day, editor.panel]
    acting = entry = undefined
  })
  $effect(() => {
    void day
    moment = undefined
    editor.close()
  })
  function pick(at: LonLat, id: string | undefined) {
    if (editor.panel) editor.picked(at, id)
    else if (picks) picked = at
    else if (entries.some((e) => e.id === id)) router.update({ entry: id })
    else if (id) router.navigate({ page: 'place', id })
  }

  const point = (p: Part) => (moment = p.from + (p.to - p.from) / 2)
</script>

{#snippet hourRibbon(width: number)}
  {#if parts.length && !isLoading}
    <svg class="hours" {width} height="66" viewBox="0 0 {width} 66" role="img" aria-label={w.day.ribbon} onpointermove={pointAtHour} onpointerdown={pointAtHour}><Hours {parts} {width} home={homeTown} moment={marked} /></svg>
  {/if}
{/snippet}

<div class={['with-map', { wide: isAlone, docked: !!life }]} bind:clientWidth={width} bind:clientHeight={height} data-idle={!isLoading && isComplete && (hasMap ? idle : !bounds)}>
  <Sheet label={fullDay(day)} alone={isAlone}>
    <DayPager {day} hasKeys={!editor.panel} onopen={go} />
    {#if hasMap && !editor.panel}<ShareButton subject={{ from: isoOf(day), to: isoOf(day) }} label={w.sharing.share.day} look="icon" />{/if}
    <h1 class={{ dim: isLoading }} data-day={shown && isoOf(shown.day)}>{title}</h1>
    {#if hours !== 24 && parts.length && !isLoading}<p class="lead">{w.day.hours(hours)}</p>{/if}
    {#if trip && life}<p class="dim trip"><a class="link" href={href('trip', isoOf(trip.from))}>{trip.name ?? w.day.partOf(tripTitle(life, trip))}</a></p>{/if}
    {#if isPhone && !editor.panel}{@render hourRibbon(width - 40)}{/if}
    {#if isLoading}
      <div class="skeleton"></div>
    {:else if editor.panel && span}
      {#key editor.panel}<EditPanel {editor} panel={editor.panel} {span} />{/key}
    {:else if parts.length}
      <Story {parts} home={homeTown} {moment} onpoint={point} open={acting} onopen={act} {tellers} {entries} entry={entry?.entry} onentry={openEntry} />
      {#if here}<Here {here} />{/if}
      {#if tellers.length > 1}<Tellers {tellers} {parts} />{/if}
      <DayValues {values} />
    {:else if shown && span}
      {const { start, zone } = $derived(span)}
      {#if shown.loose}
        <p class="dim">{w.day.onlyPoints(shown.loose.points)}</p>
      {:else if data.isComplete && !bounds && (life || lake.summary?.fixes)}
        <p class="dim">{w.day.nearest}</p>
      {/if}
      {#if here}<Here {here} />{/if}
      <DayValues {values} />
      {#if entries.length}<Entries {entries} since={Date.parse(start)} isWay={false} {zone} open={entry?.entry} onopen={(e, row) => openEntry(e, zone, row)} />{/if}
    {/if}
    {#if shown && span && !editor.panel && !isLoading}
      {#if entries.some((e) => e.person && (e.kind === 'media' || e.kind === 'event'))}<PeopleSection {days} />{/if}
      <DocumentSection {documents} hasDates={false} />
      {#if entries.some((e) => e.profile)}<ProfileQuestion />{/if}
      <DayTools {editor} {span} {parts} />
      <Notes anchor={{ subject: 'day', date: isoOf(shown.day) }} subject={isoOf(shown.day)} onload={(has) => (hasNote = has)} />
    {/if}
  </Sheet>
  {#if acting}
    <div class="beside" style:--top="{actingTop}px">{#key acting}<Actions part={acting} {parts} {picked} bind:picks onclose={close} />{/key}</div>
  {/if}
  {#if entry}
    <div class="beside" style:--top="{actingTop}px">{#key entry}<EntryCard entry={entry.entry} zone={entry.zone} asked={shown?.diary?.zone ?? entry.zone} onclose={close} />{/key}</div>
  {/if}
  <div class="map-side" bind:clientWidth={mapWidth}>
    {#if width && shown && hasMap}<div class={['map', { whole: !life }]}><MapView {scene} start={view} subject={bounds && `${shown.day} ${hasMarkers} ${editor.focus?.id} ${selected && (acting?.from ?? entry?.entry.id)}`} dots={ownDot(here)} label={w.day.map} events={{ idle: (is) => (idle = is), picked: pick }}>{#snippet overlay(drawn)}{#if editor.panel}<EditLayer {editor} view={drawn} />{:else}<DayMarkers {entries} view={drawn} />{/if}{/snippet}</MapView>{#if life}<p class="legend small dim">{w.day.otherDays}</p>{/if}</div>{/if}
    {#if !isPhone && life}<DayDock {life} {day} width={Math.max(100, mapWidth - 48)} onopen={go} hours={hourRibbon} />{/if}
  </div>
</div>

<style>
  h1 {
    margin-bottom: var(--s16);
  }

  .lead,
  .trip {
    margin: -8px 0 var(--s16);
  }

  .skeleton {
    height: 160px;
  }

  .beside {
    position: absolute;
    z-index: 4;
    inset-block: 8px;
    inset-inline-start: calc(var(--side) + 8px);
    display: flex;
    flex-direction: column;
    pointer-events: none;
  }

  /* A card stands beside its row, or higher if it needs the room. */
  .beside::before {
    flex: 0 1 var(--top);
    content: '';
  }

  .beside > :global(*) {
    flex: none;
    max-height: 100%;
    pointer-events: auto;
  }

  .map {
    position: absolute;
    inset: 0 0 180px;
  }

  .map.whole {
    inset: 0;
  }

  .legend {
    position: absolute;
    bottom: var(--s8);
    inset-inline-start: var(--s16);
    pointer-events: none;
  }

  .hours {
    display: block;
    touch-action: pan-y;
  }

  @media (min-width: 701px) {
    .wide > :global(.story-side) {
      z-index: 1;
      width: 100%;
      border: 0;
    }

    /* The pager stays where it is on a day with a map. */
    .wide :global(.above) {
      max-width: calc(var(--side) - 49px);
    }

    .wide :global(.pick) {
      inset-inline: var(--s24) auto;
    }

    /* Only the year of the dock is shown, because the day has no hours. */
    .wide {
      overflow: clip;
    }

    .wide.docked > :global(.story-side) {
      bottom: 55px;
    }

    .wide .map-side {
      inset: 0 0 -125px;
    }

    .wide .beside {
      inset-inline: auto var(--s24);
    }
  }

  @media (max-width: 700px) {
    .beside {
      inset: 20% 0 0;
    }

    .beside::before {
      flex-grow: 1;
    }

    .map {
      inset: 0;
    }

    .legend {
      display: none;
    }

    h1 {
      margin-bottom: var(--s8);
    }

    .lead,
    .trip {
      margin: 0 0 var(--s8);
    }
  }
</style>
