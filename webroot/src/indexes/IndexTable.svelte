<script lang="ts">
  import Search from '@lucide/svelte/icons/search'
  import type { Index, IndexFix } from '../api/indexes'
  import { bytes, count, percentText } from '../words/format'
  import Choice from '../parts/Choice.svelte'
  import { w } from '../words'
  import { actionsFor, arrange, type Order } from './rows'

  interface Props {
    indexes: Index[]
    busy: boolean
    onfix: (action: IndexFix, name: string) => void
  }
  /** One row per index; on a phone, one block per index. */
  let { indexes, busy, onfix }: Props = $props()
  const s = w.settings.indexes
  const FAULTS = ['missing', 'invalid', 'changed', 'leftover', 'corrupt']

  let filter = $state('')
  let order = $state<Order>('bytes')
  const purpose = (index: Index) => (index.role === 'custom' ? (index.status === 'leftover' || index.status === 'building' ? s.copy : s.custom) : s.purposes[index.name])
  const shown = $derived(arrange(indexes, filter, order, (index) => purpose(index) ?? index.purpose))
</script>

<div class="actions">
  <label class="field"><Search size={18} aria-hidden="true" /><input type="search" bind:value={filter} placeholder={s.filter} aria-label={s.filter} /></label>
  <Choice label={s.order} options={[['bytes', s.columns.size], ['scans', s.columns.scans], ['name', s.byName]]} value={order} onchoose={(chosen: Order) => (order = chosen)} />
</div>

{#if shown.length}
  <table class="facts" data-testid="indexes">
    <thead class="small dim">
      <tr>{#each Object.values(s.columns) as title (title)}<th scope="col">{title}</th>{/each}<td></td></tr>
    </thead>
    <tbody>
      {#each shown as index (index.name)}
        <tr data-index={index.name}>
          <th scope="row">
            <span title={`${index.table} ${index.definition}`.trim()}>{index.name}</span>
            <span class="small dim">{s.types[index.type] ?? index.type}{index.role === 'required' ? '' : ` · ${s.roles[index.role]}`}</span>
            <p class="small dim" lang={purpose(index) ? undefined : 'en'}>{purpose(index) ?? index.purpose}</p>
          </th>
          <td data-label={s.columns.size} class={['num', { unset: index.scans === null }]}>{index.scans === null ? '–' : bytes(index.bytes)}</td>
          <td data-label={s.columns.scans} class={['num', { unset: index.scans === null }]}>{index.scans === null ? '–' : count(index.scans)}</td>
          <td data-label={s.columns.bloat} class={['num', { unset: !index.bloat }]}>{index.bloat === null ? '–' : percentText(index.bloat * 100)}</td>
          <td data-label={s.columns.backlog} class={['num', { unset: !index.backlog }]}>{index.backlog ? count(index.backlog) : '–'}</td>
          <td data-label={s.columns.status} class={{ fault: FAULTS.includes(index.status) }}>{s.statuses[index.status]}</td>
          <td class="buttons">
            {#each actionsFor(index) as action (action)}
              <button class="link" aria-disabled={busy} aria-label="{s.actions[action]}: {index.name}" onclick={() => onfix(action, index.name)}>{s.actions[action]}</button>
            {/each}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
{:else}
  <p class="dim empty" role="status">{s.noMatch}</p>
{/if}

<style>
  .actions,
  .empty {
    margin: var(--s12) 0;
  }

  .field {
    flex: 0 1 320px;
  }

  tbody th {
    overflow-wrap: anywhere;
  }

  .facts thead th + th,
  .facts td {
    padding-inline-start: var(--s16);
    text-align: end;
    white-space: nowrap;
  }

  .fault {
    color: var(--bad);
    font-weight: 600;
  }

  button + button {
    margin-inline-start: var(--s12);
  }

  @media (max-width: 900px) {
    thead {
      display: none;
    }

    tbody tr {
      display: flex;
      flex-wrap: wrap;
      align-items: baseline;
      gap: 0 var(--s12);
      padding: var(--s8) 0;
    }

    tbody tr + tr {
      border-top: 1px solid var(--line);
    }

    .facts tbody tr > th,
    .facts tbody tr > td {
      padding: 0;
      border-top: 0;
    }

    tbody th {
      width: 100%;
    }

    td[data-label] {
      font-size: 13px;
    }

    td.unset {
      display: none;
    }

    td[data-label]::before {
      content: attr(data-label) ' ';
      color: var(--dim);
      font-weight: 400;
    }

    .buttons {
      margin-inline-start: auto;
    }

    button {
      min-height: var(--control);
    }
  }
</style>
