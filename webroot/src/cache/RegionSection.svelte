<script lang="ts">
  import Lightbulb from '@lucide/svelte/icons/lightbulb'
  import type { Region } from '../api/cache'
  import { advisedPolicy, answerOrigins, databaseTime, memory, memoryParts, millis, MIN_REQUESTS, percent, policyName, rankedShadows, regionDescription, regionName, requests } from '../logic/cache'
  import { count } from '../words/format'
  import { cache } from '../state/cache.svelte'
  import { w } from '../words'
  import HourChart from './HourChart.svelte'
  import PolicyTable from './PolicyTable.svelte'
  import RegionSettings from './RegionSettings.svelte'
  import StackedBar from './StackedBar.svelte'

  /** One region of the cache: how it does, and its settings. */
  let { region, policies }: { region: Region; policies: string[] } = $props()
  const s = w.settings.cachePage
  const asked = $derived(requests(region))
  const better = $derived(advisedPolicy(region))
  const facts = $derived<[[name: string, means: string], string][]>([
    [[s.loadTime, s.loadTimeMeans(region.loads)], millis(region.loadMillisMean)],
    [s.facts.evicted, count(region.evictions)],
    [s.facts.invalidated, count(region.invalidated)],
    [s.facts.expired, count(region.expired)],
    [s.facts.tooLarge, count(region.tooLarge)],
    [s.facts.failed, count(region.failed)],
  ])
</script>

<section aria-label={regionName(region.name)} data-testid="region-{region.name}">
  <h2>{regionName(region.name)}<span class="small dim">{regionDescription(region.name)}</span></h2>
  <div class="two">
    <div class="how">
      <div class="top">
        <p class="num">
          <strong data-testid="hit-ratio">{percent(region.hitRatio)}</strong>
          <span class="small dim">{asked ? s.hitsOf(asked) : s.noRequests}{#if region.byteHitRatio !== null}<br />{s.byBytes(percent(region.byteHitRatio))}{/if}</span>
        </p>
        <HourChart history={region.history} />
      </div>
      <StackedBar title={s.origins} parts={answerOrigins(region)} emptyText={s.originsNone} />
      <StackedBar title={s.memory} note={s.memoryOf(memory(region.bytes), memory(region.boundBytes), region.answers)} parts={memoryParts(region)} total={region.boundBytes} />
      <StackedBar title={s.database} parts={databaseTime(region)} />
      <dl>
        {#each facts as [[name, means], figure] (name)}<div title={means}><dt class="small dim">{name}</dt><dd class="num">{figure}</dd></div>{/each}
      </dl>
    </div>
    <div class="how">
      <RegionSettings {region} {policies} />
      {#if region.advice}
        <div class="note" role="note" data-testid="advice">
          <Lightbulb size={20} strokeWidth={1.75} aria-hidden="true" />
          <p><span lang="en">{region.advice}</span>
            {#if better}<button class="link" onclick={() => cache.change(region.name, 'policy', { policy: better })} aria-label={s.useItFor(policyName(better), regionName(region.name))} data-testid="use-advice">{s.useIt}</button>{/if}
          </p>
        </div>
      {:else}
        <p class="small dim">{rankedShadows(region).length ? s.noBetter : s.comparedFrom(MIN_REQUESTS)}</p>
      {/if}
      <PolicyTable {region} />
    </div>
  </div>
</section>

<style>
  h2 span {
    display: block;
    padding-inline-end: var(--s12);
  }

  .two {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(380px, 100%), 1fr));
    gap: var(--s24) var(--s64);
    padding: var(--s12) 0 var(--s24);
  }

  .how {
    display: grid;
    align-content: start;
    gap: var(--s16);
    min-width: 0;
  }

  .top {
    display: grid;
    grid-template-columns: 144px minmax(0, 1fr);
    gap: var(--s24);
  }

  strong {
    display: block;
    font: 660 var(--t32);
    letter-spacing: -0.028em;
    white-space: nowrap;
  }

  .top .small {
    display: block;
    min-height: 40px;
    margin-top: var(--s4);
  }

  dl {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: var(--s12);
  }

  @media (max-width: 700px) {
    .top {
      grid-template-columns: minmax(0, 1fr);
      gap: var(--s8);
    }

    .top .small {
      min-height: 0;
    }
  }
</style>
