<script lang="ts">
  import { errorText } from '../api/http'
  import { type Series, type VitalKind, vitalSeries } from '../api/vitals'
  import { dayOf, longDay } from '../logic/format'
  import { formatRoute } from '../logic/url'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import Chart from './Chart.svelte'
  import { routeAt, routeInto, type Shown } from './period'
  import { kindName, scaleOf } from './units'

  interface Props {
    kind: VitalKind
    shown: Shown
    zone: string
    /** The additional chart, which links keep. */
    extra: string | undefined
    onloaded: (shown: Shown) => void
  }
  /** Loads one kind for the period, and shows its chart or where its data is. */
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
      loaded = { shown: wanted, ...result }
      onloaded(wanted)
    }
    vitalSeries({ kind: code, from: wanted.from, to: wanted.to, by: wanted.by, zone }, stop.signal).then(([series]) => finish({ series }), (e: unknown) => finish({ problem: errorText(e) }))
    return () => stop.abort()
  })

  const unit = $derived(loaded?.series && scaleOf(loaded.series).unit)
  const nearest = $derived(kind.first >= shown.to ? kind.first : kind.last)
</script>

<section data-testid="series-{code}" aria-busy={loaded?.shown !== shown}>
  <h2>{kindName(code)} {#if unit}<span class="dim small">{unit}</span>{/if}</h2>
  {#if loaded?.shown !== shown}
    <div class="skeleton"></div>
  {:else if loaded.problem}
    <p role="alert">{loaded.problem} <button class="link" onclick={() => attempt++}>{w.tryAgain}</button></p>
  {:else if loaded.series}
    <Chart series={loaded.series} {shown} into={(date) => routeInto(shown.by, date, extra)} />
  {:else}
    <p class="dim">{w.vitals.noneHere} <a class="link" href={formatRoute(routeAt(shown.by, nearest, extra))}>{w.vitals.goTo(longDay(dayOf(nearest)))}</a></p>
  {/if}
</section>

<style>
  .skeleton {
    height: 260px;
  }

  h2 span {
    font-weight: 400;
  }
</style>
