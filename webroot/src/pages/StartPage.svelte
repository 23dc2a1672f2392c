<script lang="ts">
  import type { Overview } from '../api/types'
  import Checklist from '../checklist/Checklist.svelte'
  import FileList from '../imports/FileList.svelte'
  import { journeys, townDiscs, worldOf } from '../life/scene'
  import { type DayNumber, dayOf } from '../words/format'
  import { viewOf } from '../logic/geo'
  import { Life, startOfYear, yearOf } from '../logic/life'
  import { box, monthAxis, strokes, yearsLayout } from '../logic/ribbon'
  import { stateOf } from '../logic/telling'
  import MapView from '../map/MapView.svelte'
  import { EMPTY_SCENE, type Scene } from '../map/scene'
  import FilePicker from '../parts/FilePicker.svelte'
  import LifeRibbon from '../parts/LifeRibbon.svelte'
  import Rich from '../parts/Rich.svelte'
  import SampleButton from '../parts/SampleButton.svelte'
  import { foundDays } from '../state/found.svelte'
  import { lake } from '../state/lake.svelte'
  import { look } from '../state/look.svelte'
  import { handover } from '../upload/handover.svelte'
  import { w } from '../words'

  /** The first page of all. It asks about a day above a faint example life, and then fills with the days that are found. */
  const FAINT = 0.25
  const LINES = 52
  const EMPTY_YEARS = [2015, 2025] as const

  let width = $state(0)
  let height = $state(0)
  let isDrawn = $state(false)
  let example = $state.raw<Life | undefined>()
  let at = $state<DayNumber>(dayOf('2019-10-12'))

  const found = foundDays()
  const isFilling = $derived(handover.isActive || found.all.length > 0)
  const told = $derived(stateOf(handover, false))
  const isPhone = $derived(width <= 700)

  $effect(() => {
    if (isFilling || !found.loaded || example) return
    fetch(new URL('example.json', document.baseURI)).then((r) => r.json()).then((o: Overview) => (example = new Life(o)), (e: unknown) => lake.report(e))
  })

  // The ribbon
  const shown = $derived(isFilling ? undefined : example)
  /** Before the first day is found, as many empty rows as the example has. */
  const range = $derived(shown ?? { first: found.all[0] ?? startOfYear(EMPTY_YEARS[0]), last: found.all.at(-1) ?? startOfYear(EMPTY_YEARS[1]) })
  const left = $derived(isPhone ? 0 : 48)
  const ribbonWidth = $derived(Math.max(200, width - (isPhone ? 40 : 48 + left)))
  const layout = $derived({ ...yearsLayout(range, ribbonWidth, Math.min(264, Math.max(190, height * 0.3))), left, top: isPhone ? 0 : 20 })
  const ribbonHeight = $derived(layout.top + layout.rows * layout.row)
  const band = $derived(isPhone ? 0 : LINES + 20 + Math.min(264, Math.max(190, height * 0.3)))
  const years = $derived(Array.from({ length: layout.rows }, (_, i) => yearOf(range.first) + i))
  const isLabelled = (year: number) => (shown || found.all.length > 0) && (layout.row >= 15 || year % 5 === 0)
  const tracks = $derived(years.map((_, i) => box(left, layout.top + i * layout.row + (layout.row - layout.low) / 2, 366 * layout.px, layout.low)).join(''))

  // The map
  const scene = $derived.by((): Scene => {
    if (!shown) return { ...EMPTY_SCENE, theme: look.theme }
    const lines = journeys(shown, shown.trips, 1.2).map((l) => ({ ...l, opacity: FAINT }))
    return { ...EMPTY_SCENE, theme: look.theme, lines, discs: townDiscs(shown, shown.all, 1).map((d) => ({ ...d, name: '', opacity: FAINT + 0.05 })) }
  })
  const start = $derived.by(() => {
    const world = example && worldOf(example, example.all)
    return world ? viewOf(world, width, height - band, { top: 40, right: 60, bottom: 40, left: width * 0.46 }, 7) : { lon: 0, lat: 48, zoom: 3.25 }
  })
</script>

{#snippet axes()}
  {#if !isPhone}
    {#each monthAxis(layout.px) as m (m.name)}<text x={left + m.x} y="12">{m.name}</text>{/each}
    {#each years as year, k (year)}{#if isLabelled(year)}<text class={['num', { on: shown && year === yearOf(at) }]} x="0" y={layout.top + k * layout.row + layout.row / 2 + 4.5}>{year}</text>{/if}{/each}
  {/if}
{/snippet}

<div class="start" bind:clientWidth={width} bind:clientHeight={height} style:--band="{band}px" data-testid={isFilling ? 'filling' : 'empty'} data-idle={found.loaded && (isFilling || !!example) && (isPhone || isDrawn)}>
  {#if width && !isPhone && (example || isFilling)}
    <div class="picture"><MapView {scene} {start} label={w.add.exampleMap} events={{ idle: (is) => (isDrawn = is) }} /><div class="scrim"></div></div>
  {/if}
  <header>
    {#if isFilling}
      <h1 class="large"><Rich text={w.add.daysFound(found.all.length)} /></h1>
      {#if handover.isActive}
        {const percent = $derived(Math.floor(handover.share * 100))}
        <div class="progress" role="progressbar" aria-label={w.add.progress} aria-valuemin={0} aria-valuemax={100} aria-valuenow={percent}><i style:width="{handover.share * 100}%"></i></div>
        <p role="status"><b>{['days', 'waiting', 'paused'].includes(handover.phase) ? told.title : told.about}</b> <span class="dim">{told.text}</span> <a class="link" href="#/add">{w.add.details}</a></p>
      {:else}
        <p class="ready" role="status"><b>{w.add.days}</b> <span class="dim">{w.add.daysText}</span></p>
      {/if}
    {:else}
      <h1 class="large"><Rich text={w.start.question(at)} /></h1>
      <p class="lead">{w.start.text}</p>
      <div class="actions"><FilePicker label={w.start.choose} /><SampleButton /></div>
      {#if handover.phase === 'over'}<div class="card"><FileList onlyBad /></div>{/if}
      <p class="dim">{w.start.private} <a class="link" href="#/add">{w.start.where}</a></p>
      <p class="dim">{w.live.orToday} <a class="link" href="#/devices">{w.live.connect.title}</a></p>
    {/if}
  </header>
  <div class="checklist"><Checklist /></div>
  <section class="band">
    {#if shown}
      <LifeRibbon life={shown} from={shown.first} to={shown.last} {layout} columns={366} width={left + ribbonWidth} height={ribbonHeight} faint {at} label={w.add.exampleRibbon} onpoint={(day) => (at = day)}>
        {@render axes()}
      </LifeRibbon>
      <p class="dim">{w.start.ribbon}</p>
    {:else if isFilling}
      <svg width={left + ribbonWidth} height={ribbonHeight} role="img" aria-label={w.add.found}>
        {@render axes()}
        <path d={tracks} fill="var(--press)" />
        <path d={strokes(found.all, layout)} fill="var(--dim)" />
      </svg>
      <p class="dim">{w.add.stroke}</p>
    {/if}
  </section>
</div>

<style>
  .start {
    position: relative;
    height: 100%;
    overflow: hidden;
  }

  .picture {
    position: absolute;
    inset: 0 0 var(--band);
  }

  .scrim {
    position: absolute;
    inset: 0;
    pointer-events: none;
    background: linear-gradient(90deg, var(--water) 20%, color-mix(in srgb, var(--water) 80%, transparent) 42%, transparent 62%);
  }

  :global([dir='rtl']) .scrim {
    transform: scaleX(-1);
  }

  header {
    position: absolute;
    top: var(--s40);
    inset-inline-start: var(--s24);
    width: min(600px, 52%);
  }

  .checklist {
    position: absolute;
    inset-block-start: 0;
    inset-inline-end: 0;
    width: min(440px, 44%);
    max-height: calc(100% - var(--band));
    padding: var(--s40) var(--s24) 0 var(--s16);
    overflow: auto;
  }

  header h1 {
    font-variant-numeric: tabular-nums;
  }

  header h1 :global(b) {
    white-space: nowrap;
  }

  .lead {
    max-width: 520px;
    margin-top: var(--s16);
  }

  .actions {
    margin: var(--s24) 0;
  }

  .ready {
    margin-top: var(--s16);
  }

  .progress {
    max-width: 520px;
    margin: var(--s24) 0 var(--s12);
  }

  .card {
    margin-bottom: var(--s24);
    padding: var(--s8) var(--s16);
  }

  .card :global(ul) {
    margin: 0;
  }

  .band {
    position: absolute;
    inset: auto 0 0;
    height: var(--band);
    padding: var(--s12) var(--s24) 0;
    border-top: 1px solid var(--line);
    background: var(--ground);
  }

  .band p {
    margin-top: var(--s8);
  }

  svg {
    display: block;
  }

  text {
    fill: var(--dim);
    font: var(--t13);
  }

  text.on {
    fill: var(--text);
    font-weight: 620;
  }

  @media (max-width: 700px) {
    .start {
      overflow: auto;
    }

    header {
      position: static;
      width: auto;
      padding: var(--s40) 20px var(--s24);
    }

    .checklist {
      position: static;
      width: auto;
      max-height: none;
      padding: 0 20px;
      overflow: visible;
    }

    .actions {
      flex-direction: column;
      align-items: stretch;
    }

    .band {
      position: static;
      height: auto;
      padding: 0 20px var(--s24);
      border: 0;
    }
  }
</style>
