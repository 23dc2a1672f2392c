<script lang="ts">
  import { SvelteMap } from 'svelte/reactivity'
  import { type VitalKind, vitalKinds } from '../api/vitals'
  import { dayOf, hereOn, isoOf, today } from '../words/format'
  import { formatRoute, type Route } from '../logic/url'
  import Choice from '../parts/Choice.svelte'
  import Pager from '../parts/Pager.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import Nights from '../vitals/Nights.svelte'
  import { periodName, routeAt, type Shown, shownOf, ZOOMS } from '../vitals/period'
  import SeriesSection from '../vitals/SeriesSection.svelte'
  import Summary from '../vitals/Summary.svelte'
  import type { Trend } from '../vitals/trend'
  import { kindName, MAIN_KINDS } from '../vitals/units'
  import WorkoutBrowser from '../vitals/WorkoutBrowser.svelte'
  import { isTyping } from '../logic/keys'
  import { w } from '../words'

  const { zone } = hereOn(today())
  let kinds = $state.raw<VitalKind[] | undefined>()
  const loaded = new SvelteMap<string, { shown: Shown; trend: Trend | undefined }>()

  function load(signal?: AbortSignal) {
    vitalKinds(zone, signal).then((all) => (kinds = all), (e: unknown) => lake.report(e, () => load()))
  }
  $effect(() => {
    void lake.dataVersion
    const stop = new AbortController()
    load(stop.signal)
    return () => stop.abort()
  })

  const options = $derived(router.route.options ?? {})
  const main = $derived(MAIN_KINDS.flatMap((code) => kinds?.find((k) => k.kind === code) ?? []))
  const others = $derived(kinds?.filter((k) => k.kind !== 'workout' && !MAIN_KINDS.includes(k.kind)) ?? [])
  const extra = $derived(others.find((k) => k.kind === options['kind']) ?? (main.length ? undefined : others[0]))
  const charted = $derived(extra ? [extra, ...main] : main)
  const workouts = $derived(kinds?.find((k) => k.kind === 'workout'))
  const dates = $derived([...charted, ...(workouts ? [workouts] : [])].flatMap((k) => [k.first, k.last]).sort())
  const first = $derived(dates[0] ?? isoOf(today()))
  const last = $derived(dates.at(-1) ?? first)
  /** An equal period must stay the same object, or every refresh would clear the charts. */
  const period = $derived(JSON.stringify(shownOf(options, first, last)))
  const shown = $derived(JSON.parse(period) as Shown)

  const name = $derived(shown.zoom === 'year' ? w.vitals.allYears : periodName(shown))
  const moveTo = (date: string): Route => ({ page: 'vitals', options: { ...options, ...routeAt(shown.zoom, date, extra?.kind).options } })
  const before = $derived(shown.from > first ? moveTo(isoOf(dayOf(shown.from) - 1)) : undefined)
  const next = $derived(shown.to <= last ? moveTo(shown.to) : undefined)
  const labels = $derived(shown.zoom === 'week' ? w.vitals.week : shown.zoom === 'day' ? w.vitals.month : w.vitals.year)
  const cards = $derived(charted.map(({ kind }) => {
    const done = loaded.get(kind)
    return { kind, isLoaded: done?.shown === shown, trend: done?.shown === shown ? done.trend : undefined }
  }))
  const hasNights = $derived(shown.by === 'day' && main.some((k) => k.kind === 'sleep'))
  const change = (part: Record<string, string>) => router.update({ options: { ...options, ...part } }, true)

  function onkeydown(e: KeyboardEvent) {
    const to = { ArrowLeft: before, ArrowRight: next }[e.key]
    if (!to || e.defaultPrevented || isTyping(e.target) || e.ctrlKey || e.metaKey || e.altKey) return
    e.preventDefault()
    router.navigate(to)
  }
</script>

<svelte:window {onkeydown} />

<div class="page" data-idle={!!kinds && cards.every((card) => card.isLoaded)}>
  <div class="controls">
    <h1>{w.pages.vitals}</h1>
    {#if kinds?.length}
      <Choice label={w.vitals.interval} options={ZOOMS.map((zoom) => [zoom, w.vitals.zooms[zoom]] as const)} value={shown.zoom} onchoose={(by) => change({ by })} />
      <Pager before={labels.before} next={labels.next} beforeHref={before && formatRoute(before)} nextHref={next && formatRoute(next)}>
        <b class="period" aria-live="polite" data-testid="period">{name}</b>
      </Pager>
      {#if others.length}
        <select class="input" aria-label={w.vitals.other} value={extra?.kind ?? ''} onchange={(e) => change({ kind: e.currentTarget.value })}>
          {#if main.length}<option value="">{w.vitals.other}</option>{/if}
          {#each others as k (k.kind)}<option value={k.kind}>{kindName(k.kind)}</option>{/each}
        </select>
      {/if}
    {/if}
  </div>
  {#if kinds?.length === 0}
    <p class="lead dim">{w.vitals.empty}</p>
    <p class="actions"><a class="button primary" href="#/add">{w.bar.addData}</a></p>
  {:else if kinds}
    {#if cards.length}<Summary {cards} />{/if}
    <div class={(workouts || hasNights) && charted.length ? 'columns' : 'single'}>
      {#if charted.length}
        <div class="charts" style:--rows={Math.ceil(charted.length / 2)}>
          {#each charted as kind (kind.kind)}<SeriesSection {kind} {shown} {zone} extra={extra?.kind} onloaded={(done, trend) => loaded.set(kind.kind, { shown: done, trend })} />{/each}
        </div>
      {/if}
      <div>
        {#if hasNights}{#key shown}<Nights {shown} {zone} />{/key}{/if}
        {#if workouts}<WorkoutBrowser {shown} {zone} />{/if}
      </div>
    </div>
  {/if}
</div>

<style>
  .controls {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s8) var(--s24);
  }

  .single,
  .lead,
  .actions {
    margin-top: var(--s16);
  }

  .period {
    align-self: center;
    min-width: 136px;
    text-align: center;
  }

  select {
    flex: 0 1 auto;
    width: auto;
  }

  .charts {
    /* The window's height below the summary, divided among the rows, less each chart's title and links. */
    --plot: max(180px, (100dvh - 270px) / var(--rows) - 96px);

    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(max(400px, 34%), 100%), 1fr));
    align-content: start;
    gap: var(--s12) var(--s40);
  }

  @media (max-width: 700px) {
    .charts {
      --plot: 200px;
    }

    h1 {
      width: 100%;
    }
  }

  .charts > :global(*) {
    min-width: 0;
  }
</style>
