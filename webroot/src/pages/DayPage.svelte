<script lang="ts">
  import CalendarIcon from '@lucide/svelte/icons/calendar'
  import { tick, untrack } from 'svelte'
  import { outliers } from '../api/edits'
  import { ApiError } from '../api/http'
  import * as api from '../api/lake'
  import { type Device, devices as recorders } from '../api/settings'
  import type { DiaryDay, Entry, UnassignedDay } from '../api/types'
  import { boundsOfDay, discsOf, ringAt, waysOf } from '../day/scene'
  import Actions from '../day/Actions.svelte'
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
  import { areMixed, tellersOf } from '../logic/devices'
  import { entriesOf } from '../logic/entries'
  import { type DayNumber, dayOf, fullDay, hereOn, isoOf, longDay, weekdayName } from '../logic/format'
  import { including, type LonLat, viewOf } from '../logic/geo'
  import { startOfYear, yearOf } from '../logic/life'
  import { dayAt, lastKnown, lonLat, type OpenWay, openWayOf, stayAt, withOpenWay } from '../logic/live'
  import { monthAxis, yearColumn } from '../logic/ribbon'
  import { type Part, partsOf } from '../logic/story'
  import { dayTitle, todayTitle, tripTitle, workoutTitle } from '../logic/titles'
  import { type Track, trackOf } from '../logic/track'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, nearestFor, ownDot, type Scene } from '../map/scene'
  import Calendar from '../parts/Calendar.svelte'
  import LifeRibbon from '../parts/LifeRibbon.svelte'
  import Pager from '../parts/Pager.svelte'
  import Sheet from '../parts/Sheet.svelte'
  import DayMarkers from '../photos/DayMarkers.svelte'
  import { isTyping } from '../logic/keys'
  import { devices } from '../state/devices.svelte'
  import { diary } from '../state/diary.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { href, router } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  const life = $derived(lake.life)
  const day = $derived<DayNumber>(dayOf(router.route.id ?? isoOf(0)))
  let shown = $state.raw<{ day: DayNumber; diary: DiaryDay | undefined; track?: Track; loose?: UnassignedDay } | undefined>()
  let moment = $state<number | undefined>()
  let calendarOpen = $state(false)
  /** Where somebody clicked on the map to say that they were there. */
  let picked = $state.raw<LonLat | undefined>()
  let width = $state(0)
  let height = $state(0)
  let mapWidth = $state(0)
  let idle = $state(false)

  $effect(() => {
    const wanted = day
    void lake.dataVersion
    diary.day(wanted).then(
      async (found) => {
        const [loose] = found ? [] : await api.unassigned({ from: isoOf(wanted), to: isoOf(wanted + 1) })
        const track = loose && trackOf({ fixes: await api.points({ from: loose.start, to: loose.end }) }, devices.others, await outliers(loose.start, loose.end))
        if (wanted !== untrack(() => day)) return
        const before = untrack(() => shown)
        const isSame = JSON.stringify(found) === JSON.stringify(before?.diary) && Date.parse(found?.end ?? '') < Date.now()
        shown = { day: wanted, diary: isSame ? before?.diary : found, ...(loose && track && { track, loose }) }
        if (before?.day === wanted) return
        moment = undefined
        for (const near of [wanted - 1, wanted + 1]) if (untrack(() => life)?.has(near)) void diary.day(near).catch(() => {})
      },
      (e: unknown) => lake.report(e),
    )
  })

  /** What was read, written, seen and done on the day that is shown. */
  let told = $state.raw<{ day: DayNumber; entries: Entry[]; steps: number } | undefined>()
  $effect(() => {
    if (!shown) return
    const [of, { start, end, zone }] = [shown.day, shown.diary ?? shown.loose ?? hereOn(shown.day)]
    const stop = new AbortController()
    Promise.all([api.entries({ from: start, to: end }, zone, stop.signal), api.counted('steps', { from: start, to: end }, stop.signal)]).then(
      ([entries, steps]) => (told = { day: of, entries, steps }),
      (e: unknown) => stop.signal.aborted || lake.report(e),
    )
    return () => stop.abort()
  })
  const entries = $derived(told && told.day === shown?.day ? told.entries : [])

  const editor = new DayEditor()
  const span = $derived(shown && (shown.diary ?? shown.loose ?? hereOn(shown.day)))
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
  const title = $derived(!shown || isLoading ? w.day.loading : parts.length || !(track || here || entries.length) ? (here ? todayTitle : dayTitle)(life, shown.day, parts) : (workoutTitle(entries) ?? (here ? here.town || w.atSea : w.day.noPlaces)))
  const hours = $derived(shown?.diary ? Math.round((Date.parse(shown.diary.end) - Date.parse(shown.diary.start)) / 3_600_000) : 24)
  const isPhone = $derived(width <= 700)

  const discs = $derived(discsOf(parts))
  const ways = $derived.by(() => {
    const known = waysOf(worked)
    return { ends: track?.ends ?? known.ends, ways: [...known.ways, ...((track ?? openWay)?.pieces ?? []).map((p) => ({ ...p, mode: 'cycle' as const }))] }
  })
  const marks = $derived(picked ? { rings: [{ at: picked, radius: 9 }], lines: [] } : ringAt(parts, discs, moment))
  const scene = $derived<Scene>({ ...EMPTY_SCENE, ...(!isLoading && { ...ways, discs, marks }), names: true, theme: look.theme, tiles: { show: 'ways', url: `${location.origin}/api/ways/{z}/{x}/{y}.mvt`, faint: true } })
  const padding = $derived(isPhone ? { top: 44, right: 96, bottom: Math.round(height * 0.56) + 24, left: 32 } : { top: 56, right: 130, bottom: 48, left: 90 })
  const lived = $derived(track ? track.bounds : boundsOfDay(parts))
  const bounds = $derived(editor.focus?.bounds ?? (here ? including(lived, lonLat(here)) : lived))
  const view = $derived(bounds ? viewOf(bounds, mapWidth || width, height - (isPhone ? 0 : 180), padding, editor.focus ? 16 : nearestFor(ways.ways.length + discs.length)) : { lon: 10, lat: 30, zoom: 1.5 })

  const dockWidth = $derived(Math.max(100, mapWidth - 48))
  const year = $derived(yearOf(day))
  const yearRow = $derived({
    place: (d: DayNumber): [number, number] => [yearColumn(d), 0], start: () => startOfYear(year), px: dockWidth / 366, row: 24, low: 14, high: 20, left: 0, top: 20, gap: 0.5, cells: false,
  })
  const column = $derived(yearColumn(day) * yearRow.px)
  const go = (to: DayNumber) => router.navigate({ page: 'day', id: isoOf(to) })
  const linkTo = (to: DayNumber) => (!life || (to >= life.first && to <= life.last) ? href('day', isoOf(to)) : undefined)

  function pointAtHour(e: PointerEvent) {
    const b = (e.currentTarget as Element).getBoundingClientRect()
    const [start, end] = [parts[0]?.from, parts.at(-1)?.to]
    if (start === undefined || end === undefined) return
    moment = start + Math.max(0, Math.min(0.9999, (e.clientX - b.left) / b.width)) * (end - start)
  }
  // The actions of a row stand beside it, on a phone at the bottom.
  let acting = $state.raw<(Part & { kind: 'stay' | 'move' }) | undefined>()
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
  let entry = $state.raw<{ entry: Entry; zone: string } | undefined>()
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
  const linked = $derived(told?.day === day && shown?.day === day ? router.route.entry : undefined)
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
    editor.close()
  })
  function pick(at: LonLat, id: string | undefined) {
    if (editor.panel) editor.picked(at, id)
    else if (picks) picked = at
    else if (id) router.navigate({ page: 'place', id })
  }

  const point = (p: Part) => (moment = p.from + (p.to - p.from) / 2)

  function onkeydown(e: KeyboardEvent) {
    if (editor.panel || isTyping(e.target) || e.ctrlKey || e.metaKey || e.altKey || (e.target as HTMLElement).closest('[role=application], .maplibregl-canvas, .calendar, .grip')) return
    const to = { ArrowLeft: day - 1, ArrowRight: day + 1 }[e.key]
    if (to === undefined || !life?.has(to)) return
    e.preventDefault()
    go(to)
  }
</script>

<svelte:window {onkeydown} />

<div class="with-map" bind:clientWidth={width} bind:clientHeight={height} data-idle={idle && !isLoading}>
  <Sheet label={fullDay(day)}>
    <p class="above">
      <span><b>{weekdayName(day)}</b> {longDay(day)}</span>
      <Pager before={w.day.before} next={w.day.next} beforeHref={linkTo(day - 1)} nextHref={linkTo(day + 1)}>
        <button class="button plain icon" aria-label={w.day.pick} title={w.day.pick} aria-expanded={calendarOpen} onclick={() => (calendarOpen = !calendarOpen)}><CalendarIcon size={20} strokeWidth={1.75} /></button>
      </Pager>
    </p>
    {#if calendarOpen && life}
      <div class="card pick"><Calendar {life} {day} onpick={(d) => { calendarOpen = false; go(d) }} /></div>
    {/if}
    <h1 class:dim={isLoading} data-day={shown && isoOf(shown.day)}>{title}</h1>
    {#if hours !== 24 && parts.length && !isLoading}<p class="lead">{w.day.hours(hours)}</p>{/if}
    {#if trip && life}<p class="dim trip"><a class="link" href={href('trip', isoOf(trip.from))}>{w.day.partOf(tripTitle(life, trip))}</a></p>{/if}
    {#if isPhone && parts.length && !editor.panel && !isLoading}
      <svg class="hours" width="100%" height="66" viewBox="0 0 {width - 40} 66" role="img" aria-label={w.day.ribbon} onpointermove={pointAtHour} onpointerdown={pointAtHour}><Hours {parts} width={width - 40} home={homeTown} moment={marked} /></svg>
    {/if}
    {#if isLoading}
      <div class="skeleton"></div>
    {:else if editor.panel && span}
      {#key editor.panel}<EditPanel {editor} panel={editor.panel} {span} />{/key}
    {:else if parts.length}
      <Story {parts} home={homeTown} {moment} onpoint={point} open={acting} onopen={act} {tellers} {entries} entry={entry?.entry} onentry={openEntry} />
      {#if here}<Here {here} />{/if}
      {#if tellers.length > 1}<Tellers {tellers} {parts} />{/if}
    {:else if shown}
      {@const { start, zone } = shown.diary ?? shown.loose ?? hereOn(shown.day)}
      {#if shown.loose}
        <p class="dim">{w.day.onlyPoints(shown.loose.points)}</p>
      {:else if told?.day === shown.day && !entries.length && !told.steps && !here}
        <p class="dim">{w.day.nearest}</p>
      {/if}
      {#if here}<Here {here} />{/if}
      {#if entries.length}<Entries {entries} since={Date.parse(start)} isWay={false} {zone} open={entry?.entry} onopen={(e, row) => openEntry(e, zone, row)} />{/if}
    {/if}
    {#if shown && span && !editor.panel && !isLoading}
      {#if told?.steps && told.day === shown.day}<p class="dim steps num">{w.entries.steps(told.steps)}</p>{/if}
      <DayTools {editor} {span} {parts} />
      <Notes anchor={{ subject: 'day', date: isoOf(shown.day) }} />
    {/if}
  </Sheet>
  {#if acting}
    <div class="beside" style:--top="{actingTop}px">{#key acting}<Actions part={acting} {parts} {picked} bind:picks onclose={close} />{/key}</div>
  {/if}
  {#if entry}
    <div class="beside" style:--top="{actingTop}px">{#key entry}<EntryCard entry={entry.entry} zone={entry.zone} asked={shown?.diary?.zone ?? entry.zone} onclose={close} />{/key}</div>
  {/if}
  <div class="map-side" bind:clientWidth={mapWidth}>
    {#if width && shown}<div class="map" class:whole={!life}><MapView {scene} start={view} subject={bounds && `${shown.day} ${editor.focus?.id}`} dots={ownDot(here)} label={w.day.map} events={{ idle: (is) => (idle = is), picked: pick }}>{#snippet overlay(drawn)}{#if editor.panel}<EditLayer {editor} view={drawn} />{:else}<DayMarkers {entries} view={drawn} />{/if}{/snippet}</MapView><p class="legend small dim">{w.day.otherDays}</p></div>{/if}
    {#if !isPhone && life}
      <section class="dock" aria-label={w.day.ribbon}>
        <LifeRibbon {life} from={Math.max(life.first, startOfYear(year))} to={Math.min(life.last, startOfYear(year + 1) - 1)} layout={yearRow} columns={366} width={dockWidth} height={46} at={day} onopen={go}>
          {#each monthAxis(yearRow.px) as m, k (k)}<text class:on={k === 0} x={m.x} y="12">{k ? m.name : year}</text>{/each}
        </LifeRibbon>
        <svg width={dockWidth} height="42" viewBox="0 0 {dockWidth} 42" aria-hidden="true"><path class="wedge" d="M{column} 0L0 42H{dockWidth}L{column + yearRow.px} 0z" /></svg>
        {#if parts.length && !isLoading}
          <svg class="hours" width={dockWidth} height="66" viewBox="0 0 {dockWidth} 66" role="img" aria-label={w.day.ribbon} onpointermove={pointAtHour}><Hours {parts} width={dockWidth} home={homeTown} moment={marked} /></svg>
        {/if}
      </section>
    {/if}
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

  .steps {
    margin: var(--s16) 0;
  }

  .pick {
    position: absolute;
    z-index: 3;
    inset-inline-end: var(--s24);
    padding: var(--s12) var(--s16) var(--s16);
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

  .dock {
    position: absolute;
    inset: auto 0 0;
    height: 180px;
    padding: var(--s8) var(--s24);
    border-top: 1px solid var(--line);
    background: var(--ground);
  }

  .dock svg {
    display: block;
  }

  .wedge {
    fill: var(--text);
    opacity: 0.07;
  }

  .hours {
    display: block;
    touch-action: pan-y;
  }

  text {
    fill: var(--dim);
    font: var(--t13);
  }

  .on {
    fill: var(--text);
    font-weight: 620;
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
