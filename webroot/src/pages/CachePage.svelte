<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import NodeStatus from '../cache/NodeStatus.svelte'
  import RegionSection from '../cache/RegionSection.svelte'
  import WarmingSection from '../cache/WarmingSection.svelte'
  import WhySection from '../cache/WhySection.svelte'
  import { requests } from '../logic/cache'
  import { clock, dateTime } from '../words/format'
  import StatusText from '../parts/StatusText.svelte'
  import { cache } from '../state/cache.svelte'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** What the cache answers without the database, what it loads ahead, and why. */
  const s = w.settings.cachePage

  $effect(() => cache.poll())

  const status = $derived(cache.current)
  const hasUnusedRegion = $derived(status?.regions.some((r) => requests(r) === 0) ?? false)
</script>

<div class="page" data-idle={imports.loaded && cache.status !== 'loading'}>
  {#if status}
    <h1>{w.settings.cache}</h1>
    <div class="lead" data-testid="verdict"><StatusText detail={status.verdict} /></div>
    <div class="about">
      <NodeStatus node={status.node} />
      {#if cache.status === 'failed'}<p class="outdated num" role="status">{s.asOf(clock(cache.receivedAt), cache.error)}</p>
      {:else}<p class="dim num">{s.since(dateTime(status.since))}</p>{/if}
    </div>
    {#if status.notices.length}
      <ul aria-label={s.notices} data-testid="notices">
        {#each status.notices as n (n)}<li class="note bad"><TriangleAlert size={20} strokeWidth={1.75} aria-hidden="true" /><span lang="en">{n}</span></li>{/each}
      </ul>
    {/if}
    {#if hasUnusedRegion}<p class="dim">{s.unused}</p>{/if}
    <div class="sections">
      {#each status.regions as r (r.name)}<RegionSection region={r} policies={status.policies} />{/each}
      <WarmingSection warmer={status.warmer} />
      <WhySection />
    </div>
  {:else}
    <h1>{cache.status === 'failed' ? (lake.online ? s.failed : w.away.lake) : w.settings.cache}</h1>
    <p class="lead dim" role="status">{cache.status === 'failed' ? s.tries(cache.error) : s.asking}</p>
    {#if cache.status === 'loading'}<div class="skeleton"></div>{/if}
  {/if}
</div>

<style>
  .lead {
    max-width: 1000px;
    margin-top: var(--s8);
  }

  .about,
  ul {
    margin: var(--s8) 0 var(--s16);
  }

  .outdated {
    color: var(--bad);
  }

  .skeleton {
    height: 480px;
    margin-top: var(--s24);
  }
</style>
