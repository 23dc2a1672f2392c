<script lang="ts">
  import { type Connection, listSyncs } from '../api/connections'
  import type { Ledger } from '../api/types'
  import { foldReplaced } from '../logic/ledger'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import EarlierImports from './EarlierImports.svelte'

  /** The imports of a connection. There can be thousands, so one page is loaded, and only while it is open. */
  let { connection, isSelected }: { connection: Connection; isSelected: boolean } = $props()
  const PAGE = 50
  const id = $derived(connection.id)
  let open = $derived(isSelected)
  let offset = $state(0)
  let ledgers = $state.raw<Ledger[]>([])
  let summary: HTMLElement

  $effect(() => {
    void lake.dataVersion
    let isCurrent = true
    if (open) listSyncs(id, offset, PAGE + 1).then((found) => isCurrent && (ledgers = found.imports), (e: unknown) => lake.report(e))
    return () => (isCurrent = false)
  })
  $effect(() => {
    if (isSelected) summary.focus()
  })
</script>

<details bind:open data-testid="connection-imports">
  <summary bind:this={summary}><bdi>{connection.name}</bdi> <span class="dim">{w.connections.kinds[connection.kind]} · {w.connections.imports(connection.imports)}</span></summary>
  <EarlierImports list={foldReplaced(ledgers.slice(0, PAGE))} selected={undefined} few={PAGE} />
  {#if offset || ledgers.length > PAGE}
    <p class="actions">
      <button class="button" disabled={!offset} onclick={() => (offset -= PAGE)}>{w.connections.newer}</button>
      <button class="button" disabled={ledgers.length <= PAGE} onclick={() => (offset += PAGE)}>{w.connections.older}</button>
    </p>
  {/if}
</details>

<style>
  summary {
    padding-block: var(--s8);
    overflow-wrap: anywhere;
    cursor: pointer;
  }
</style>
