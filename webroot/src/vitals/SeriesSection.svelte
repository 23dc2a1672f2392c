<script lang="ts">
  import { errorText } from '../api/http'
  import { type Series, type VitalKind, vitalSeries } from '../api/vitals'
  import { dayOf, longDay } from '../words/format'
  import { formatRoute } from '../logic/url'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import Chart from './Chart.svelte'
  import { routeAt, routeInto, type Shown } from './period'
  import { type Trend, trendOf } from './trend'
  import { colourOf, kindName, PHASES, scaleOf } from './units'

  interface Props {
    kind: VitalKind
    shown: Shown
    zone: string
    /** The additional chart, which links keep. */
    extra: string | undefined
    onloaded: (shown: Shown, trend: Trend | undefined) => void
  }
  /** Loads one kind for the period and the one before, and shows its chart or where its data is. */
  let { kind, shown, zone, extra, onloaded }: Props = $props()

  let loaded = $state.raw<{ shown: Shown; series?: Series | undefined; problem?: string } | undefined>()
  let attempt = $state(0)
  const code = $derived(kind.kind)

  $effect(() => {
    void [lake.dataVersion, attempt]
    const wanted = shown
    const stop = new AbortController()
    const finish = (result: { series?: Series | undefined; problem?: string }) => {
      if (stop.signal.aborted) return
      const points = result.series?.points.filter((p) => p.date >= wanted.from) ?? []
      loaded = { shown: wanted, ...result, series: result.series && points.length ? { ...result.series, points } : undefined }
      onloaded(wanted, result.series && trendOf(result.series, wanted))
    }
    vitalSeries({ kind: code, from: wanted.before, to: wanted.to, by: wanted.by, zone }, stop.signal).then(([series]) => finish({ series }), (e: unknown) => finish({ problem: errorText(e) }))
    return () => stop.abort()
  })

  const unit = $derived(loaded?.series && scaleOf(loaded.series).unit)
  const phased = $derived(loaded?.series?.points.some((p) => p.phases))
  const hasRest = $derived(loaded?.series?.points.some(({ value, phases: p }) => value - (p ? p.deep + p.light + p.rem : 0) > 60))
  const nearest = $derived(kind.first >= shown.to ? kind.first : kind.last)
</script>

<section data-testid="series-{code}" aria-busy={loaded?.shown !== shown}>
  <header>
    <h2>{kindName(code)} {#if unit}<span class="dim small">{unit}</span>{/if}</h2>
    {#if phased}
      <p class="small dim legend">
        {#each ['deep', 'light', 'rem'] as const as phase (phase)}<span class="town"><i class="dot" style:--c="var({PHASES[phase]})"></i>{w.vitals.phases[phase]}</span>{/each}
        {#if hasRest}<span class="town"><i class="dot" style:--c="var({colourOf(code)})"></i>{w.vitals.noPhase}</span>{/if}
      </p>
    {/if}
  </header>
  {#if loaded?.shown !== shown}
    <div class="skeleton"></div>
  {:else if loaded.problem}
    <p role="alert">{loaded.problem} <button class="link" onclick={() => attempt++}>{w.tryAgain}</button></p>
  {:else if loaded.series}
    <Chart series={loaded.series} {shown} into={(date) => routeInto(shown.by, date, extra)} />
  {:else}
    <p class="dim">{w.vitals.noneHere} <a class="link" href={formatRoute(routeAt(shown.zoom, nearest, extra))}>{w.vitals.goTo(longDay(dayOf(nearest)))}</a></p>
  {/if}
</section>

<style>
  .skeleton {
    height: calc(var(--plot) + 60px);
  }

  header,
  .legend {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 var(--s12);
  }

  h2 span {
    font-weight: 400;
  }
</style>
