<script lang="ts">
  import type { ShardStatus } from '../api/shards'
  import { bytes, count } from '../words/format'
  import { shardOrigin } from '../logic/shard-link'
  import { w } from '../words'

  /** One row per shard; on a phone, one block per shard. */
  let { status }: { status: ShardStatus } = $props()
  const s = w.shards
</script>

<table class="facts stacking" data-testid="shards">
  <thead class="small dim">
    <tr>{#each Object.values(s.columns) as title (title)}<th scope="col">{title}</th>{/each}</tr>
  </thead>
  <tbody>
    {#each status.shards as shard (shard.name)}
      {const isThis = $derived(shard.name === status.name)}
      <tr data-shard={shard.name}>
        <th scope="row">
          <span>
            <b>{shard.name}</b> <span class="dim small">{[shard.coordinator && s.coordinator, isThis && s.thisShard].filter(Boolean).join(' · ')}</span><br />
            {#if isThis}<span class="dim small">{shard.url}</span>{:else}<a class="link small" href="{shardOrigin(shard.url)}/#/cluster">{shard.url}</a>{/if}
          </span>
        </th>
        <td data-label={s.columns.health} class={{ fault: shard.status !== 'up' }}>{s.states[shard.status]}</td>
        <td data-label={s.columns.members} class={['num', { unset: shard.accounts === null }]}>{shard.accounts === null ? '–' : count(shard.accounts)}</td>
        <td data-label={s.columns.size} class={['num', { unset: shard.bytes === null }]}>{shard.bytes === null ? '–' : bytes(shard.bytes)}</td>
        <td data-label={s.columns.version} class={{ unset: shard.version === null }}>{shard.version ?? '–'}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  .fault {
    color: var(--bad);
  }
</style>
