<script lang="ts">
  import { ApiError, errorText } from '../api/http'
  import { type Curve, workout as loadWorkout, type Workout } from '../api/vitals'
  import { clock, count, dayOf, decimal, fullDay, hereOn, today } from '../words/format'
  import { boundsOf, type LonLat, unbroken, viewOf } from '../logic/geo'
  import { sourceName } from '../logic/sources'
  import { formatRoute } from '../logic/url'
  import MapView from '../map/MapView.svelte'
  import { type Disc, EMPTY_SCENE, type Line, type Scene } from '../map/scene'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { router } from '../state/router.svelte'
  import { figuresOf, hasPace, stopwatch, unitLength, unitName } from '../vitals/pace'
  import { routeAt } from '../vitals/period'
  import Splits from '../vitals/Splits.svelte'
  import { colourOf, scaleOf } from '../vitals/units'
  import WorkoutCurve from '../vitals/WorkoutCurve.svelte'
  import { w } from '../words'

  const s = w.vitals.workout
  const PADDING = { top: 32, right: 48, bottom: 32, left: 48 }
  /** In metres per second. The pace of standing still is infinite, and would flatten the chart. */
  const SLOWEST = 0.7
  const MOST_MARKS = 20
  const FEWEST_POINTS = 3
  const viewerZone = hereOn(today()).zone
  const speedScale = scaleOf({ kind: 'speed', unit: 'm/s' })

  let loaded = $state.raw<{ id: string; workout?: Workout; problem?: string } | undefined>()
  let attempt = $state(0)
  let moment = $state<number | undefined>()
  let width = $state(0)
  let height = $state(0)
  let isMapIdle = $state(false)

  const id = $derived(router.route.id ?? '')
  $effect(() => {
    void [lake.dataVersion, attempt]
    const [wanted, stop] = [id, new AbortController()]
    const problemOf = (e: unknown) => (e instanceof ApiError && [400, 404].includes(e.status) ? s.gone : errorText(e))
    loadWorkout(wanted, { unit: unitName(), zone: viewerZone }, stop.signal).then((found) => (loaded = { id: wanted, workout: found }), (e: unknown) => stop.signal.aborted || (loaded = { id: wanted, problem: problemOf(e) }))
    return () => stop.abort()
  })

  const { workout, problem } = $derived(loaded?.id === id ? loaded : { workout: undefined, problem: undefined })
  const zone = $derived(workout?.zone ?? viewerZone)
  const date = $derived(workout && new Date(workout.start).toLocaleDateString('sv', { timeZone: zone }))

  const path = $derived(unbroken(workout?.route.map(([, lon, lat]) => [lon, lat]) ?? []))
  const bounds = $derived(boundsOf(path))
  const positionAt = (time: number): LonLat => path.at(workout?.route.findIndex(([at]) => at >= time) ?? -1) ?? [0, 0]
  const lines = $derived<Line[]>([{ path, colour: '--town0', width: 4, opacity: 1 }])
  /** A long route marks only every fifth, tenth … split. */
  const markEvery = $derived([1, 5, 10, 50].find((n) => (workout?.splits.length ?? 0) <= n * MOST_MARKS) ?? 100)
  const discs = $derived<Disc[]>([
    { id: 'start', at: positionAt(0), radius: 7, colour: '--ok', name: s.start, rank: 0 },
    ...(workout?.splits.slice(0, -1) ?? []).map((split, i): Disc => ({ id: `split ${i}`, at: positionAt(split.end), radius: 4, colour: '--text', name: `${i + 1} ${unitName()}`, rank: i + 1 })).filter(({ rank }) => rank % markEvery === 0),
  ])
  const marks = $derived({ rings: moment === undefined ? [] : [{ at: positionAt(moment), radius: 8 }], lines: [] })
  const scene = $derived<Scene>({ ...EMPTY_SCENE, lines, discs, marks, names: true, theme: look.theme })

  const curves = $derived.by(() => {
    if (!workout) return []
    const paces: Curve = workout.speed.filter(([, speed]) => speed >= SLOWEST).map(([time, speed]) => [time, unitLength() / speed])
    const speeds: Curve = workout.speed.map(([time, speed]) => [time, speed * speedScale.factor])
    return [
      hasPace(workout.sport)
        ? { name: s.pace, curve: paces, hue: '--town0', text: (v: number) => `${stopwatch(v)} /${unitName()}`, tick: stopwatch, room: 90, isInverted: true }
        : { name: w.vitals.kinds.speed, curve: speeds, hue: '--town0', text: (v: number) => `${decimal(v, 1)} ${speedScale.unit}`, tick: (v: number) => decimal(v, 1), room: 8 },
      { name: w.entries.heart, curve: workout.heartRate, hue: colourOf('heart_rate'), text: w.entries.perMinute, tick: count, room: 40 },
      { name: w.entries.height, curve: workout.altitude, hue: '--town2', text: w.entries.metres, tick: count, room: 30 },
    ].filter(({ curve }) => curve.length >= FEWEST_POINTS)
  })
</script>

<div class="page" data-idle={!!problem || (!!workout && (!bounds || isMapIdle))}>
  <header>
    <p><a class="link" href={formatRoute(date ? routeAt('day', date) : { page: 'vitals' })}>{w.pages.vitals}</a></p>
    <h1>{workout?.title || w.entries.untitled.workout}</h1>
    {#if problem}<p role="alert">{problem} {#if problem !== s.gone}<button class="link" onclick={() => attempt++}>{w.tryAgain}</button>{/if}</p>
    {:else if workout && date}
      <p class="dim num"><a class="link" href={formatRoute({ page: 'day', id: date, entry: workout.id })}>{fullDay(dayOf(date))}</a>, {[workout.start, ...(workout.end ? [workout.end] : [])].map((time) => clock(time, zone)).join(' – ')}</p>
      {#if workout.text}<p>{workout.text}</p>{/if}
      <dl data-testid="figures">{#each figuresOf(workout) as [name, value] (name)}<div><dt class="small dim">{name}</dt><dd class="num">{value}</dd></div>{/each}</dl>
    {/if}
  </header>
  {#if workout}
    <div class={['pictures', { mapped: bounds }]}>
      {#if bounds}
        <div class="route" bind:clientWidth={width} bind:clientHeight={height}>
          {#if width && height}<MapView {scene} start={viewOf(bounds, width, height, PADDING, 16)} subject={id} label={s.map} events={{ idle: (is) => (isMapIdle = is) }} />{/if}
        </div>
      {/if}
      {#if curves.length}<div class="curves">{#each curves as curve (curve.name)}<WorkoutCurve {...curve} from={workout.start} to={workout.end ?? workout.start} bind:moment />{/each}</div>{/if}
    </div>
    <div>
      {#if workout.splits.length}<Splits splits={workout.splits} sport={workout.sport} />
      {:else if workout.distanceMeters}<p class="dim">{s.noSplits}</p>{/if}
      <p class="small dim sources">{w.entries.toldBy([...new Set(workout.sources.map(sourceName))].join(', '))}</p>
    </div>
  {/if}
</div>

<style>
  .page {
    display: grid;
    grid-template: auto 1fr / 384px minmax(0, 1fr);
    gap: var(--s24) var(--s40);
    padding-bottom: var(--s24);
  }

  dl {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s12);
    margin-top: var(--s16);
  }

  dd {
    font: 640 var(--t20);
  }

  .pictures {
    position: sticky;
    top: 0;
    display: grid;
    grid-area: 1 / 2 / 3;
    gap: var(--s16);
    height: calc(100dvh - var(--bar) - 48px);
  }

  .mapped {
    grid-auto-rows: auto;
    grid-template-rows: minmax(200px, 1fr);
  }

  .route {
    position: relative;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r);
  }

  .curves {
    display: grid;
    gap: var(--s16);
  }

  .mapped .curves {
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    height: 240px;
  }

  .sources {
    margin-top: var(--s16);
  }

  @media (max-width: 1100px) {
    .page {
      display: block;
    }

    .pictures {
      position: static;
      height: auto;
      margin: var(--s16) 0;
    }

    .route {
      height: 300px;
    }

    .mapped .curves {
      grid-auto-flow: row;
      height: auto;
    }
  }
</style>
