<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import { command } from '../api/command'
  import { listMoves } from '../api/moves'
  import type { ShardStatus, Strategy } from '../api/shards'
  import { clock } from '../words/format'
  import CopyValue from '../parts/CopyValue.svelte'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'
  import MoveList from './MoveList.svelte'
  import RebalancePlan from './RebalancePlan.svelte'
  import ShardTable from './ShardTable.svelte'
  import StrategyFacts from './StrategyFacts.svelte'

  /** The shards of this lake, the placement of accounts and their moves, or how to try shards. */
  let { shards }: { shards: Polled<ShardStatus> } = $props()
  const s = w.shards
  const status = $derived(shards.latest)
  /** It stays the same object while it is unchanged, so that polling does not redraw the map. */
  const strategyJson = $derived(JSON.stringify(status?.strategy ?? null))
  const strategy = $derived(JSON.parse(strategyJson) as Strategy | null)
  const isCoordinator = $derived(status?.role === 'coordinator')
  const moves = new Polled(listMoves, 1000)

  $effect(() => (isCoordinator ? moves.poll() : undefined))
</script>

<div class="sections">
  <section>
    <h2>{s.title}</h2>
    <div>
      {#if !status}
        <p class="dim" role="status">{shards.error ? w.settings.cluster.retrying(shards.error) : s.loading}</p>
      {:else if status.role === 'standalone'}
        <p class="dim">{s.none}</p>
        <dl><CopyValue label={s.tryIt} value={command('shard demo')} /></dl>
      {:else}
        {#if shards.error}<p class="outdated num" role="status">{w.settings.cluster.asOf(clock(shards.receivedAt), shards.error)}</p>{/if}
        <ShardTable {status} />
        {#each status.shards.filter(({ problem }) => problem) as { name, problem } (name)}
          <p class="note bad" data-testid="shard-problem"><TriangleAlert size={20} strokeWidth={1.75} aria-hidden="true" /><span><b>{name}:</b> <span lang="en">{problem}</span></span></p>
        {/each}
      {/if}
    </div>
  </section>
  {#if status && status.role !== 'standalone'}
    <section>
      <h2>{s.strategy}</h2>
      {#if strategy}<StrategyFacts {strategy} />{:else}<p class="dim">{s.onCoordinator}</p>{/if}
    </section>
  {/if}
  {#if isCoordinator}
    <section>
      <h2>{s.plan.title}</h2>
      <div><RebalancePlan onqueued={() => moves.load()} /></div>
    </section>
    <section>
      <h2>{s.moves.title}</h2>
      <MoveList {moves} />
    </section>
  {/if}
</div>

<style>
  .sections {
    margin-top: var(--s24);
    border-top: 1px solid var(--line);
  }

  p {
    padding: var(--s12) 0;
    overflow-wrap: anywhere;
  }

  dl {
    max-width: 480px;
  }

  .outdated {
    color: var(--bad);
  }
</style>
