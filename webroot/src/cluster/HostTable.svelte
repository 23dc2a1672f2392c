<script lang="ts">
  import type { ClusterNode } from '../api/cluster'
  import { bytes } from '../words/format'
  import { w } from '../words'

  /** One row per host; on a phone, one block per host. */
  let { nodes }: { nodes: ClusterNode[] } = $props()
  const s = w.settings.cluster
</script>

<table class="facts stacking" data-testid="hosts">
  <thead class="small dim">
    <tr>{#each Object.values(s.columns) as title (title)}<th scope="col">{title}</th>{/each}</tr>
  </thead>
  <tbody>
    {#each nodes as node (node.name)}
      <tr data-role={node.role}>
        <th scope="row">{node.name} <span class="dim small num">{node.address}</span></th>
        <td data-label={s.columns.role} class={{ dim: node.role === 'none', fault: node.role === 'unreachable' || node.role === 'not_replicating' }}>{s.roles[node.role]}</td>
        <td data-label={s.columns.timeline} class={['num', { unset: node.timeline === null }]}>{node.timeline ?? '–'}</td>
        <td data-label={s.columns.lag} class={['num', { unset: node.lag_bytes === null }]}>{node.lag_bytes === null ? '–' : bytes(node.lag_bytes)}</td>
        <td data-label={s.columns.etcd} class={{ unset: node.etcd === 'none', fault: node.etcd === 'down' || node.etcd === 'no_majority' }}>{s.etcdStates[node.etcd]}</td>
        <td data-label={s.columns.redis} class={{ unset: node.redis === 'none', fault: node.redis === 'down' }}>{s.redisStates[node.redis]}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  [data-role='primary'] td:first-of-type {
    font-weight: 600;
  }

  .fault {
    color: var(--bad);
  }
</style>
