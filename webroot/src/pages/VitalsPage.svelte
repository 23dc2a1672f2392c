<script lang="ts">
  import { SvelteMap } from 'svelte/reactivity'
  import { type Interval, type VitalKind, vitalKinds } from '../api/vitals'
  import { dayOf, hereOn, isoOf, today } from '../logic/format'
  import { formatRoute } from '../logic/url'
  import Choice from '../parts/Choice.svelte'
  import Pager from '../parts/Pager.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { routeAt, type Shown, shownOf, slotName } from '../vitals/period'
  import SeriesSection from '../vitals/SeriesSection.svelte'
  import { kindName, MAIN_KINDS } from '../vitals/units'
  import Workouts from '../vitals/Workouts.svelte'
  import { isTyping } from '../logic/keys'
  import { w } from '../words'

  const INTERVALS: Interval[] = ['day', 'month', 'year']
  const { zone } = hereOn(today())
  let kinds = $state.raw<VitalKind[] | undefined>()
  const loaded = new SvelteMap<string, Shown>()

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

  const name = $derived(shown.by === 'year' ? w.vitals.allYears : slotName(shown.by === 'day' ? 'month' : 'year', shown.from))
  const before = $derived(shown.from > first ? routeAt(shown.by, isoOf(dayOf(shown.from) - 1), extra?.kind) : undefined)
  const next = $derived(shown.to <= last ? routeAt(shown.by, shown.to, extra?.kind) : undefined)
  const labels = $derived(shown.by === 'day' ? w.vitals.month : w.vitals.year)
  const change = (part: Record<string, string>) => router.update({ options: { ...options, ...part } }, true)

  function onkeydown(e: KeyboardEvent) {
    const to = { ArrowLeft: before, ArrowRight: next }[e.key]
    if (!to || e.defaultPrevented || isTyping(e.target) || e.ctrlKey || e.metaKey || e.altKey) return
    e.preventDefault()
    router.navigate(to)
  }
</script>

<svelte:window {onkeydown} />

<div class="page" data-idle={!!kinds && charted.every((k) => loaded.get(k.kind) === shown)}>
  <h1>{w.pages.vitals}</h1>
  {#if kinds?.length === 0}
    <p class="lead dim">{w.vitals.empty}</p>
    <p class="actions"><a class="button primary" href="#/add">{w.bar.addData}</a></p>
  {:else if kinds}
    <div class="controls">
      <Choice label={w.vitals.interval} options={INTERVALS.map((by) => [by, w.vitals.by[by]] as const)} value={shown.by} onchoose={(by) => change({ by })} />
      <Pager before={labels.before} next={labels.next} beforeHref={before && formatRoute(before)} nextHref={next && formatRoute(next)}>
        <b class="period" aria-live="polite" data-testid="period">{name}</b>
      </Pager>
      {#if others.length}
        <select class="input" aria-label={w.vitals.other} value={extra?.kind ?? ''} onchange={(e) => change({ kind: e.currentTarget.value })}>
          {#if main.length}<option value="">{w.vitals.other}</option>{/if}
          {#each others as k (k.kind)}<option value={k.kind}>{kindName(k.kind)}</option>{/each}
        </select>
      {/if}
    </div>
    <div class={workouts && charted.length ? 'columns' : 'single'}>
      {#if charted.length}
        <div class="charts">
          {#each charted as kind (kind.kind)}<SeriesSection {kind} {shown} {zone} extra={extra?.kind} onloaded={(done) => loaded.set(kind.kind, done)} />{/each}
        </div>
      {/if}
      {#if workouts}{#key shown}<Workouts {shown} {zone} />{/key}{/if}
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

  .controls,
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
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(440px, 100%), 1fr));
    align-content: start;
    gap: var(--s24) var(--s40);
  }

  .charts > :global(*) {
    min-width: 0;
  }
</style>
