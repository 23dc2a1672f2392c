<script lang="ts">
  import type { StatementGroup } from '../api/indexes'
  import { millis } from '../logic/cache'
  import { count } from '../words/format'
  import { w } from '../words'

  /** Where the database spent most time. */
  let { groups }: { groups: StatementGroup[] } = $props()
  const s = w.settings.indexes
</script>

<table class="facts" data-testid="statements">
  <thead class="small dim">
    <tr>{#each s.statementColumns as title (title)}<th scope="col">{title}</th>{/each}</tr>
  </thead>
  <tbody>
    {#each groups as group (`${group.command} ${group.tables.join()}`)}
      <tr>
        <th scope="row"><span class="dim">{group.command.toUpperCase()}</span> {group.tables.join(', ')}</th>
        <td class="num">{count(group.calls)}</td>
        <td class="num">{millis(group.millis / Math.max(1, group.calls))}</td>
        <td class="num">{millis(group.millis)}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  tbody th {
    overflow-wrap: anywhere;
  }

  .facts thead th + th,
  .facts td {
    padding-inline-start: var(--s12);
    text-align: end;
    white-space: nowrap;
  }
</style>
