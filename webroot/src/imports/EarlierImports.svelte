<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import { importRows, type ImportRow, partsText } from '../logic/archives'
  import { date } from '../words/format'
  import { foundText, problemOf } from '../logic/handover'
  import { type FoldedImport, hasCountMismatch, hasEnded } from '../logic/ledger'
  import { imports } from '../state/imports.svelte'
  import { w } from '../words'
  import Account from './Account.svelte'
  import ImportFindings from './ImportFindings.svelte'

  /** A quiet list of what was read earlier; each opens to its account. `selected`: the id of the import that is open at first. */
  let { list, selected, few = 8 }: { list: FoldedImport[]; selected: string | undefined; few?: number } = $props()

  let all = $state(false)
  let opened = $state<Record<string, boolean>>({})
  const rows = $derived(importRows(list, imports.archives))
  const isOpen = (row: ImportRow) => opened[row.id] ?? row.imports.some((f) => String(f.ledger.id) === selected)
  const shown = $derived(all ? rows : rows.filter((row, i) => i < few || isOpen(row)))

  function stateOf({ archive, imports: [first, ...others], imports: together }: ImportRow): string {
    if (first && !hasEnded(first.ledger.status)) return w.connections.states.syncing
    const status = first && !others.length ? w.add.status[first.ledger.status] : undefined
    if (status || archive?.missing.length) return status ?? w.add.incomplete
    if (together.some((f) => f.ledger.unrecognised)) return w.importFindings.state
    const files = together.flatMap((f) => f.ledger.files)
    const found = foundText(together.map((f) => f.ledger)) || w.add.nothingInside
    return files.some(problemOf) || together.some((f) => hasCountMismatch(f.ledger)) ? w.add.withProblems(found) : found
  }
</script>

<ul class="rows">
  {#each shown as row (row.id)}
    {const [first] = $derived(row.imports)}
    <li data-testid="ledger" data-status={first?.ledger.status}>
      <button aria-expanded={isOpen(row)} onclick={() => (opened[row.id] = !isOpen(row))}>
        <span class="name">{row.title}</span>
        <span class="when dim">{first && !first.ledger.connection ? date(first.ledger.started) : ''}</span>
        <span class="num">{stateOf(row)}</span>
        <ChevronDown size={18} strokeWidth={1.75} aria-hidden="true" />
      </button>
      {#if isOpen(row)}
        {#if row.archive}<p class={['parts', { dim: !row.archive.missing.length }]}>{partsText(row.archive)}</p>{/if}
        {#each row.imports as { ledger, earlier } (ledger.id)}<ImportFindings {ledger} /><Account {ledger} {earlier} isNamed={row.imports.length > 1} />{/each}
      {/if}
    </li>
  {/each}
</ul>
{#if shown.length < rows.length}<p><button class="link" onclick={() => (all = true)}>{w.add.moreLines(rows.length - shown.length)}</button></p>{/if}

<style>
  button:not(.link) {
    display: grid;
    grid-template-columns: 34.7% minmax(max-content, 1fr) auto 30px;
    align-items: center;
    width: 100%;
    min-height: var(--control);
    padding: 0;
    border: 0;
    background: none;
    text-align: start;
    cursor: pointer;
  }

  .name {
    padding: var(--s8) var(--s12) var(--s8) 0;
    overflow-wrap: anywhere;
  }

  .when {
    padding-inline-end: var(--s12);
  }

  button > :global(svg) {
    justify-self: end;
  }

  [aria-expanded='true'] .name {
    font-weight: 620;
  }

  [aria-expanded='true'] > :global(svg) {
    transform: rotate(180deg);
  }

  li :global(.account) {
    padding: var(--s8) 0 var(--s24);
  }

  p {
    margin-top: var(--s8);
  }

  .parts {
    margin: 0 0 var(--s8);
  }

  @media (max-width: 700px) {
    button:not(.link) {
      grid-template-columns: minmax(0, 1fr) 18px;
      padding: var(--s8) 0;
    }

    .name {
      padding: 0;
    }

    .num {
      grid-row: 2;
      color: var(--dim);
    }

    .when {
      display: none;
    }
  }
</style>
