<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus'
  import * as api from '../api/lake'
  import type { DiaryDay } from '../api/types'
  import Hours from '../day/Hours.svelte'
  import { count, type DayNumber, dayOf, distanceText, fullDay, isoOf, shortDay, shortDayAndYear, spanText } from '../words/format'
  import { boundsOf, distance, type LonLat, viewOf } from '../logic/geo'
  import { type Life, yearOf } from '../logic/life'
  import { monthAxis, yearsLayout } from '../logic/ribbon'
  import { MODES, partsOf } from '../logic/story'
  import { totalMetres } from '../logic/year'
  import { waysOf } from '../day/scene'
  import MapView from '../map/MapView.svelte'
  import { type Colour, EMPTY_SCENE, ownDot, type Scene } from '../map/scene'
  import LifeRibbon from '../parts/LifeRibbon.svelte'
  import { devices } from '../state/devices.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { places } from '../state/places.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'
  import LifeFrame from './LifeFrame.svelte'
  import Now from './Now.svelte'
  import type { Row } from './SideList.svelte'

  /** A life in a single town. Up to two weeks open into their hours; more get a stroke for every day, the taller the farther one went. */
  let { life, isShort }: { life: Life; isShort: boolean } = $props()

  const [TICK, BAND, MOST_ROWS, OUT] = [60, 108, 11, 30]
  /** Routes up to this far from the main town are in view at first. In metres. */
  const AROUND = 100_000
  let width = $state(0)
  let height = $state(0)
  let idle = $state(false)
  let at = $state<DayNumber | undefined>()
  let playing = $state(false)
  let days = $state.raw<DiaryDay[]>([])

  $effect(() => void places.load())
  $effect(() => {
    void lake.dataVersion
    if (isShort) api.diary({ from: isoOf(life.first), to: isoOf(life.last + 1) }).then((found) => (days = found), (e: unknown) => lake.report(e))
  })

  const isPhone = $derived(width <= 700)
  const hasSide = $derived(width > 900)
  const town = $derived(life.towns[life.nightsIn(life.all)[0]?.town ?? 0])
  const homes = $derived(life.homesIn(life.all).flatMap((i) => life.towns[i] ?? []))
  const known = $derived(places.all ?? [])
  const stories = $derived(days.map((d) => ({ day: dayOf(d.date), parts: partsOf(d) })))
  const metres = $derived(life.overview.years.reduce((sum, year) => sum + totalMetres(year), 0))
  const headline = $derived(isShort ? (known.length ? w.life.headlineWeek(life.days, known.length) : w.life.headlineRoutes(life.days, metres)) : w.life.headlineOneTown(life.days))

  const ribbonWidth = $derived(Math.max(200, width - (isPhone ? 40 : 48) - 48 - (hasSide ? 246 : 0)))
  const hoursWidth = $derived(ribbonWidth - 48)
  const layout = $derived({ ...yearsLayout(life, ribbonWidth, Math.min(312, Math.max(240, height * 0.36))), names: false })
  const ribbonHeight = $derived(isShort ? 20 + stories.length * 34 : layout.top + layout.rows * layout.row)
  const bandHeight = $derived(Math.max(230, ribbonHeight))
  /** A stroke for each day: its height grows with the root of the distance. */
  const strokes = $derived.by(() => {
    let path = ''
    for (let day = life.first; day <= life.last; day++) {
      const km = kmOf(day)
      if (km <= 0 || life.night(day) < 0) continue
      const [column, row] = layout.place(day)
      const high = Math.min(layout.high - 1, Math.sqrt(km) * 3 * (layout.row / 24))
      path += `M${(layout.left + (column + 0.4) * layout.px).toFixed(1)} ${(layout.top + row * layout.row + (layout.row + layout.low) / 2).toFixed(1)}v${(-high).toFixed(1)}`
    }
    return path
  })

  const rows = $derived.by((): Row[] => {
    if (!known.length) {
      const sums = MODES.map((mode) => ({ mode, metres: life.overview.years.reduce((sum, year) => sum + (year.distance_m[mode] ?? 0), 0) }))
      return sums.filter((s) => s.metres).sort((a, b) => b.metres - a.metres).map((s) => ({ key: s.mode, hue: town?.hue, text: w.modes[s.mode], number: distanceText(s.metres) }))
    }
    const all = known.toSorted((a, b) => (isShort ? b.minutes - a.minutes : b.visits - a.visits)).slice(0, MOST_ROWS)
    return all.map((p) => ({ key: p.id, hue: p.hue, text: p.name, number: isShort ? spanText(p.minutes * 60_000) : count(p.visits), href: href('place', p.id) }))
  })
  const out = $derived.by(() => {
    const far: DayNumber[] = []
    for (let day = life.last; day >= life.first; day--) if (kmOf(day) >= OUT) far.push(day)
    return far
  })

  const discs = $derived(known.map((p) => ({
    id: p.id, at: [p.lon, p.lat] as LonLat, radius: 3 + Math.min(15, Math.sqrt(isShort ? p.minutes / 60 : p.visits) * (isShort ? 1.2 : 0.55)), colour: `--town${p.hue}` as Colour, name: p.name, rank: -p.minutes, isRare: !isShort && p.visits < 3,
  })))
  const ways = $derived(isShort ? waysOf(stories.flatMap((s) => s.parts)) : { ways: [], ends: [] })
  const scene = $derived<Scene>({
    ...EMPTY_SCENE, ...ways, discs, names: true, theme: look.theme,
    tiles: isShort ? undefined : { show: 'ways', url: `${location.origin}/api/ways/{z}/{x}/{y}.mvt`, faint: false },
  })
  const near = $derived(known.filter((p) => !town || (Math.abs(p.lon - town.lon) < 0.09 && Math.abs(p.lat - town.lat) < 0.05)))
  const start = $derived.by(() => {
    const routes = ways.ways.filter((way) => way.mode !== 'plane').flatMap((way) => way.path).filter((p) => !town || distance(p, [town.lon, town.lat]) < AROUND)
    const bounds = boundsOf([...routes, ...[...near, ...(devices.here ? [devices.here] : [])].map((p): LonLat => [p.lon, p.lat])]) ?? life.overview.bounds
    const padding = isPhone ? { top: 84, right: 40, bottom: 30, left: 40 } : { top: 50, right: hasSide ? 340 : 80, bottom: 50, left: 420 }
    return bounds ? viewOf(bounds, width, isPhone ? height * 0.36 : height - BAND - bandHeight, padding, 14) : { lon: town?.lon ?? 10, lat: town?.lat ?? 30, zoom: 11 }
  })

  let timer: ReturnType<typeof setInterval> | undefined
  function stop() {
    clearInterval(timer)
    playing = false
  }
  function play() {
    if (playing) return stop()
    playing = true
    if (at === undefined || at >= life.last) at = life.first
    timer = setInterval(() => (at === undefined || at >= life.last ? stop() : at++), isShort ? TICK * 12 : TICK)
  }
  $effect(() => stop)
  function point(day: DayNumber) {
    stop()
    at = day
  }
  const kmOf = (day: DayNumber): number => life.km[day - life.first] ?? 0
  const open = (day: DayNumber) => router.navigate({ page: 'day', id: isoOf(day) })
</script>

<LifeFrame bind:width bind:height idle={idle && !!places.all} ribbonHeight={bandHeight} isOnLand {headline} {homes} {playing} onplay={play} sideTitle={!known.length ? w.life.distance : isShort ? w.life.timeSpent : w.life.visits} {rows}>
  {#snippet map()}
    {#if places.all && (!isShort || days.length)}<MapView {scene} {start} subject={devices.here && 'now'} dots={ownDot(devices.here)} label={w.places.map} events={{ idle: (is) => (idle = is), picked: (_, id) => id && router.navigate({ page: 'place', id }) }} />{/if}
  {/snippet}
  {#snippet card()}
    {#if isShort}
      <section class="card">
        <h2>{w.life.more}</h2>
        <p class="dim">{w.life.moreText}</p>
        <a class="button primary" href="#/add"><Plus size={18} strokeWidth={1.75} />{w.bar.addData}</a>
      </section>
    {:else if out.length}
      <section class="card">
        <h2>{w.life.daysOut}</h2>
        <ol>{#each out.slice(0, 4) as day (day)}<li><a href={href('day', isoOf(day))}><b>{distanceText(kmOf(day) * 1000)}</b><span class="dim num">{shortDay(day)} {yearOf(day)}</span></a></li>{/each}</ol>
      </section>
    {/if}
  {/snippet}
  {#snippet said()}
    {#if at !== undefined}<a href={href('day', isoOf(at))}><b>{fullDay(at)}</b></a> <span class="dim">{distanceText(kmOf(at) * 1000)}</span>
    {:else if devices.here}<Now here={devices.here} />
    {:else if isShort}<b>{w.life.firstDays(days.length)}</b> <span class="dim">{w.life.oneRow}</span>
    {:else}<b>{w.life.oneStroke}</b> <span class="dim">{w.life.oneStrokeMeaning}</span>{/if}
  {/snippet}
  {#snippet ribbon()}
    {#if isShort}
      <div class="week">
        {#each stories as s (s.day)}
          <a href={href('day', isoOf(s.day))} class={{ on: s.day === at }} onpointerenter={() => !playing && (at = s.day)}>
            <span class="small num">{shortDayAndYear(s.day)}</span>
            <svg width={hoursWidth} height="34" viewBox="0 7 {hoursWidth} 34" aria-hidden="true"><Hours parts={s.parts} width={hoursWidth} home={life.towns[life.home(s.day)]?.name} ticks={false} /></svg>
          </a>
        {/each}
      </div>
    {:else}
      <LifeRibbon {life} from={life.first} to={life.last} {layout} columns={366} width={layout.left + ribbonWidth} height={ribbonHeight} {at} onpoint={point} onopen={open}>
        {#each monthAxis(layout.px) as m (m.name)}<text x={layout.left + m.x} y="12">{m.name}</text>{/each}
        {#each { length: layout.rows }, k}<text class="num" x="0" y={layout.top + k * layout.row + layout.row / 2 + 4.5}>{yearOf(life.first) + k}</text>{/each}
        {#snippet over()}<path d={strokes} stroke="var(--town{town?.hue ?? 0})" stroke-width={Math.max(0.8, layout.px - 0.8)} />{/snippet}
      </LifeRibbon>
    {/if}
  {/snippet}
</LifeFrame>

<style>
  section {
    padding: var(--s16);
  }

  p {
    margin: var(--s4) 0 var(--s16);
  }

  li a {
    display: flex;
    justify-content: space-between;
    padding: 6px 0;
  }

  .week a {
    display: flex;
    align-items: center;
    height: 34px;
    border-radius: var(--r);
  }

  .week a:hover,
  .week .on {
    background: var(--press);
  }

  .week span {
    flex: none;
    width: 96px;
    color: var(--dim);
  }

  text {
    fill: var(--dim);
    font: var(--t13);
  }
</style>
