<script lang="ts">
  import { untrack } from 'svelte'
  import LatestTrips from '../life/LatestTrips.svelte'
  import LifeFrame from '../life/LifeFrame.svelte'
  import Now from '../life/Now.svelte'
  import { journeys, marksOf, routeOfTown, townDiscs, worldOf } from '../life/scene'
  import type { Row } from '../life/SideList.svelte'
  import { count, dayMonth, type DayNumber, dayOf, dayRange, distanceText, fullDay, isoOf, monthNames, weekdayLetters } from '../words/format'
  import { distance, viewOf } from '../logic/geo'
  import { type Life, memorable, monthOf, type Period, sameDate, startOfYear, UNKNOWN, yearOf } from '../logic/life'
  import { locale } from '../words/locale'
  import { lineLayout, monthAxis, monthsLayout, yearColumn, yearsLayout } from '../logic/ribbon'
  import { townId } from '../logic/titles'
  import { formatRoute } from '../logic/url'
  import { townsIn } from '../logic/year'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, type LakeMap, ownDot, type Scene } from '../map/scene'
  import LifeRibbon from '../parts/LifeRibbon.svelte'
  import Ribbon from '../parts/Ribbon.svelte'
  import { devices } from '../state/devices.svelte'
  import { look } from '../state/look.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'

  let { life }: { life: Life } = $props()

  const TICK = 60
  const BAND = 108
  /** With more years, the list beside the ribbon counts towns. */
  const MOST_ROWS = 11

  let width = $state(0)
  let height = $state(0)
  let lakeMap = $state.raw<LakeMap | undefined>()
  let idle = $state(false)
  let at = $state<DayNumber>(untrack(() => (devices.here ? life.last : memorable(life))))
  let pointed = $state<number | undefined>()
  let playing = $state(false)

  const isPhone = $derived(width <= 700)
  const hasSide = $derived(width > 900)
  const range = $derived(router.route.range)
  const period = $derived<Period | undefined>(range && { from: Math.max(life.first, dayOf(range.from)), to: Math.min(life.last, dayOf(range.to) - 1) })
  const here = $derived(period ? undefined : devices.here)
  const isNow = $derived(!!here && at === life.last)
  const shown = $derived(period ?? life.all)
  const isOneYear = $derived(yearOf(life.first) === yearOf(life.last))
  const trips = $derived(life.tripsIn(shown))
  const { towns: nights, slept } = $derived(townsIn(life, shown))
  const knownDays = $derived(life.daysIn(shown))
  const headline = $derived(w.life.headline(knownDays, life.countriesIn(shown).length, nights.length, slept))
  const homes = $derived(life.homesIn(shown).flatMap((i) => life.towns[i] ?? []))

  function pick(p: Period | undefined) {
    stop()
    router.update({ range: p && { from: isoOf(p.from), to: isoOf(p.to + 1) } })
  }
  const open = (day: DayNumber) => router.navigate({ page: 'day', id: isoOf(day) })

  // The ribbon
  const byMonth = $derived(isPhone || isOneYear)
  const year = $derived(yearOf(at))
  const ribbonWidth = $derived(Math.max(200, width - (isPhone ? 40 + 38 : 48 + 48 + (hasSide ? 246 : 0))))
  const allYears = $derived(yearsLayout(life, ribbonWidth, Math.min(312, Math.max(240, height * 0.36))))
  const months = $derived({ ...monthsLayout(year, ribbonWidth, isPhone ? 24 : 22, locale.firstWeekday), left: isPhone ? 38 : 48, top: isPhone ? 0 : 20 })
  const rows = $derived(byMonth ? 12 : allYears.rows)
  const layout = $derived(byMonth ? months : allYears)
  const ribbonHeight = $derived(layout.top + rows * layout.row)
  const bandHeight = $derived(Math.max(252, ribbonHeight))
  const from = $derived(byMonth ? Math.max(life.first, startOfYear(year)) : life.first)
  const to = $derived(byMonth ? Math.min(life.last, startOfYear(year + 1) - 1) : life.last)
  /** In thin rows, only each fifth year has room for its number, and the one that is pointed at. */
  const labelled = (y: number) => allYears.row >= 15 || y === year || (life.years.indexOf(y) % 5 === life.years.findIndex((one) => one % 5 === 0) % 5 && Math.abs(life.years.indexOf(y) - life.years.indexOf(year)) * allYears.row >= 15)

  // What is said about the day, or the town that the pointer is on
  const town = $derived(life.towns[life.night(at)])
  const told = $derived.by((): string[] => {
    if (life.isOther(at)) return [town ? w.life.fromPhotos : w.life.onlyEntries]
    if (!town) return [w.life.nothingRecorded]
    const km = life.km[at - life.first] ?? 0
    const travelled = km >= 1 ? [distanceText(km * 1000)] : []
    if (life.isInTransit(at)) return [w.lifeEdits.transit(1), ...travelled]
    if (!life.slept(at)) return [w.life.lastSeen, ...travelled]
    if (!life.isAway(at)) return [w.life.atHome, ...travelled]
    const home = life.towns[life.home(at)]
    const trip = life.trip(at)
    return [
      ...(home ? [w.life.fromHome(distance([home.lon, home.lat], [town.lon, town.lat]))] : []),
      ...(trip && !isPhone ? [w.life.nightOf(at - trip.from + 1, trip.nights)] : []),
    ]
  })
  const pointedNights = $derived(pointed === undefined ? undefined : nights.find((n) => n.town === pointed))

  const townRows = (all: { town: number; nights: number }[]): Row[] =>
    all.slice(0, MOST_ROWS).map((n) => ({ key: String(n.town), hue: life.towns[n.town]?.hue, text: life.towns[n.town]?.name || w.atSea, number: count(n.nights) }))
  const same = $derived(sameDate(life, at))
  const side = $derived.by((): { title: string; rows: Row[] } => {
    if (!slept) return { title: w.life.daysByTown, rows: townRows(nights) }
    if (period) return { title: w.life.nightsInPeriod, rows: townRows(nights) }
    if (isOneYear && !isPhone) return { title: w.life.nightsThisYear, rows: townRows(nights) }
    if (same.length > MOST_ROWS) {
      const counts = new Map<number, number>()
      for (const { day } of same) if (day !== undefined && life.night(day) !== UNKNOWN) counts.set(life.night(day), (counts.get(life.night(day)) ?? 0) + 1)
      const all = [...counts].map(([t, n]) => ({ town: t, nights: n })).sort((a, b) => b.nights - a.nights)
      return { title: w.life.inYears(dayMonth(at), same.length), rows: townRows(all) }
    }
    return {
      title: w.life.inEveryYear(dayMonth(at)),
      rows: same.map(({ year: y, exists, day }): Row => {
        const t = day === undefined ? undefined : life.towns[life.night(day)]
        return {
          key: String(y), year: y, hue: t?.hue, isNow: y === year, href: day === undefined ? undefined : href('day', isoOf(day)),
          text: t ? t.name || w.atSea : !exists ? w.life.noSuchDay : day !== undefined && life.isOther(day) ? w.life.onlyEntries : w.life.nothingRecorded,
        }
      }),
    }
  })

  // The map
  const lines = $derived(journeys(life, trips, period ? 1.5 : 1.2))
  const discs = $derived(townDiscs(life, shown, isPhone ? 0.7 : 1))
  const marks = $derived(period || isNow ? EMPTY_SCENE.marks : marksOf(life, at, discs))
  const scene = $derived<Scene>({ ...EMPTY_SCENE, theme: look.theme, lines, discs, marks })
  const padding = $derived(isPhone ? { top: 84, right: 28, bottom: 36, left: 28 } : { top: 40, right: hasSide ? 340 : 90, bottom: 40, left: width > 1100 ? 420 : 320 })
  const mapHeight = $derived(isPhone ? Math.max(220, height * 0.36) : height - BAND - bandHeight)
  const start = $derived.by(() => {
    const world = worldOf(life, shown)
    return world ? viewOf(world, width, mapHeight, padding, 7) : { lon: 10, lat: 30, zoom: 1 }
  })
  let fitted = ''
  $effect(() => {
    const key = `${shown.from} ${shown.to} ${width}`
    const world = worldOf(life, shown)
    if (lakeMap && world && fitted && fitted !== key) lakeMap.fit(world, padding, 7)
    if (lakeMap) fitted = key
  })

  // Play: one day after the other
  let timer: ReturnType<typeof setInterval> | undefined
  function stop() {
    clearInterval(timer)
    playing = false
  }
  function play() {
    if (playing) return stop()
    playing = true
    if (at >= shown.to || at < shown.from) at = shown.from
    timer = setInterval(() => {
      if (at >= shown.to) stop()
      else at++
    }, TICK)
  }
  $effect(() => stop)

  /** Scrolls the row around an element so that it is in the middle. The page stays where it is. */
  function centre(el: HTMLElement) {
    const row = el.parentElement
    if (row) row.scrollLeft = el.offsetLeft - row.offsetLeft - (row.clientWidth - el.clientWidth) / 2
  }

  function point(day: DayNumber) {
    if (playing) stop()
    at = day
  }
</script>

{#snippet strip(y: number)}
  {const [first, last] = $derived([Math.max(life.first, startOfYear(y)), Math.min(life.last, startOfYear(y + 1) - 1)])}
  <svg width="100%" height="20" viewBox="0 2 30 20" preserveAspectRatio="none" aria-hidden="true"><Ribbon {life} from={first} to={last} layout={lineLayout(first, last, 30)} /></svg>
{/snippet}

<LifeFrame bind:width bind:height {idle} ribbonHeight={bandHeight} {headline} headlineLinks={{ 1: formatRoute({ page: 'countries', ...(range && { range }) }) }} {homes} {playing} onplay={play} sideTitle={side.title} rows={side.rows}>
  {#snippet map()}
    <MapView {scene} {start} dots={ownDot(here)} bind:map={lakeMap} label={w.life.map} events={{
      idle: (is) => (idle = is),
      hovered: (disc) => (pointed = disc === undefined ? undefined : life.towns.findIndex((t) => townId(t) === disc)),
      picked: (_, disc) => disc !== undefined && router.navigate(routeOfTown(life, disc)),
    }} />
  {/snippet}
  {#snippet card()}{#if trips.length}<LatestTrips {life} {trips} isPeriod={!!period} />{/if}{/snippet}
  {#snippet years()}
    {#if !isOneYear}
      <div class="decade">
        {#each same as { year: y } (y)}
          <button {@attach y === year && centre} class={{ on: y === year }} aria-pressed={y === year} onclick={() => point(Math.max(life.first, Math.min(life.last, startOfYear(y) + Math.floor(yearColumn(at)))))}>
            {@render strip(y)}<span class="num">’{String(y).slice(2)}</span>
          </button>
        {/each}
      </div>
    {/if}
  {/snippet}
  {#snippet said()}
    {#if period}
      <b>{dayRange(period.from, period.to)}</b>
      <button class="link" onclick={() => pick(undefined)}>{w.life.endPeriod}</button>
    {:else if pointedNights}
      <b>{life.towns[pointedNights.town]?.name}</b> <span class="dim">{(slept ? w.nights : w.days)(pointedNights.nights)}</span>
    {:else if here && isNow}
      <Now {here} />
    {:else}
      <a href={href('day', isoOf(at))}><b>{fullDay(at)}</b></a>
      <span>{town ? town.name || w.atSea : ''}<span class="dim">{town ? ', ' : ''}{told.join(', ')}</span></span>
    {/if}
  {/snippet}
  {#snippet ribbon()}
    <LifeRibbon {life} {from} {to} {layout} columns={byMonth ? 37 : 366} width={layout.left + ribbonWidth} height={ribbonHeight} names={byMonth || allYears.names}
      {at} {period} town={pointed} onpoint={point} onpick={pick} onopen={open}>
      {#if byMonth}
        {#if !isPhone}{#each { length: 37 }, k}<text x={layout.left + (k + 0.5) * layout.px} y="12" text-anchor="middle">{weekdayLetters()[k % 7]}</text>{/each}{/if}
        {#each monthNames() as m, k (k)}<text class={{ on: k === monthOf(at) }} x="0" y={layout.top + k * layout.row + layout.row / 2 + 4.5}>{m}</text>{/each}
      {:else}
        {#each monthAxis(layout.px) as m (m.name)}<text x={layout.left + m.x} y="12">{m.name}</text>{/each}
        {#each same as { year: y }, k (y)}{#if labelled(y)}<text class={['num', { on: y === year }]} x="0" y={layout.top + k * layout.row + layout.row / 2 + 4.5}>{y}</text>{/if}{/each}
        {#if !period}<path class="hair" d="M{layout.left + (yearColumn(at) + 0.5) * layout.px} {layout.top - 4}V{ribbonHeight}" />{/if}
      {/if}
    </LifeRibbon>
  {/snippet}
</LifeFrame>

<style>
  text {
    fill: var(--dim);
    font: var(--t13);
  }

  text.on {
    fill: var(--text);
    font-weight: 620;
  }

  .hair {
    stroke: var(--edge);
  }

  .decade {
    display: flex;
    gap: 2px;
    overflow-x: auto;
    scrollbar-width: none;
    padding-top: var(--s16);
  }

  .decade button {
    flex: 1;
    min-width: 30px;
    height: var(--control);
    padding: 0;
    border: 0;
    border-radius: var(--r);
    background: none;
    color: var(--dim);
    font: var(--t13);
    cursor: pointer;
  }

  .decade .on {
    background: var(--press);
    color: var(--text);
    font-weight: 620;
  }
</style>
