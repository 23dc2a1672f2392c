<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import { clusterStatus } from '../api/cluster'
  import { command } from '../api/command'
  import { shardStatus } from '../api/shards'
  import ClusterFacts from '../cluster/ClusterFacts.svelte'
  import ShardsSection from '../cluster/ShardsSection.svelte'
  import { clock } from '../words/format'
  import CopyValue from '../parts/CopyValue.svelte'
  import Rich from '../parts/Rich.svelte'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'

  /** Shows the cluster and the shards. The cluster is changed with the command line, which works without a lake process. */
  const s = w.settings.cluster
  const cluster = new Polled(clusterStatus)
  const status = $derived(cluster.latest)
  const shards = new Polled(shardStatus, 5000)

  $effect(() => cluster.poll())
  $effect(() => shards.poll())
</script>

<div class="page" data-idle={Boolean(status ?? cluster.error) && Boolean(shards.latest ?? shards.error)}>
  {#if !status}
    <h1>{s.title}</h1>
    <p class="lead dim" role="status">{cluster.error ? s.retrying(cluster.error) : s.loading}</p>
  {:else if !status.clustered}
    <h1 class="large"><Rich text={shards.latest?.name ? w.shards.single : s.single} /></h1>
    <p class="lead dim">{s.singleText}</p>
    <dl>
      <CopyValue label={s.tryIt} value={command('cluster demo')} />
      <CopyValue label={s.setUp} value={command('cluster init')} />
    </dl>
  {:else}
    <h1 class="large" aria-live="polite" data-testid="state"><Rich text={s.states[status.state]} /></h1>
    <p class="lead dim">{s.durability[status.durability]}</p>
    {#if cluster.error}<p class="outdated num" role="status">{s.asOf(clock(cluster.receivedAt), cluster.error)}</p>{/if}
    {#if status.problems.length}
      <ul aria-label={s.problems} data-testid="problems">
        {#each status.problems as problem (problem.message)}
          {const translated = $derived(s.messages[problem.code]?.(problem.subject, command))}
          <li class="note bad"><TriangleAlert size={20} strokeWidth={1.75} aria-hidden="true" /><span lang={translated ? undefined : 'en'}>{translated ?? problem.message}</span></li>
        {/each}
      </ul>
    {/if}
    <ClusterFacts {status} />
  {/if}
  <ShardsSection {shards} />
</div>

<style>
  dl {
    max-width: 480px;
    margin-top: var(--s24);
  }

  ul {
    margin: var(--s16) 0;
  }

  li + li {
    margin-top: var(--s8);
  }

  .outdated {
    color: var(--bad);
  }
</style>
