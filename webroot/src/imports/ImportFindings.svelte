<script lang="ts">
  import type { Ledger } from '../api/types'
  import { w } from '../words'
  import { bytes } from '../words/format'
  import InputStates from './InputStates.svelte'
  import StatementQuestion from './StatementQuestion.svelte'

  /** The archives that were mostly not understood, the tables that may be bank statements, the comparison with an archive's own counts, and the files that are still needed. */
  let { ledger }: { ledger: Ledger } = $props()

  const AUTOMATIC = { currency: 'auto', account: 'auto', decimalMark: 'auto', dateOrder: 'auto' }
  const differing = $derived(ledger.declared?.filter((count) => count.declared !== count.found) ?? [])
  const matching = $derived(ledger.declared?.filter((count) => count.declared === count.found) ?? [])
</script>

{#each ledger.unrecognised ?? [] as archive (archive.archive)}
  <div data-testid="unrecognised">
    <p><b>{w.importFindings.notUnderstood(archive.archive)}</b> {w.importFindings.explain(archive.bytes, archive.structuredBytes)}</p>
    <ul class="rows">
      {#each archive.largest as file (file.path)}<li><span>{file.path}</span><span class="dim num">{bytes(file.bytes)}</span></li>{/each}
    </ul>
  </div>
{/each}
{#if ledger.possibleStatements}
  <div>
    {#each ledger.possibleStatements as { path, columns } (path)}
      <StatementQuestion id={ledger.id} {path} options={{ ...AUTOMATIC, columns }} label={w.importFindings.statement.ask(path.slice(path.lastIndexOf('/') + 1))} isOpen={ledger.files.length === 1} />
    {/each}
  </div>
{/if}
{#if ledger.declared}
  <div data-testid="declared">
    {#each differing as count (count)}<p><b>{w.importFindings.differs(count.element, count.declared, count.found)}</b></p>{/each}
    {#if matching.length}<p class="dim">{w.importFindings.matches(matching)}</p>{/if}
  </div>
{/if}
{#if ledger.inputs}<InputStates inputs={ledger.inputs} />{/if}

<style>
  div {
    margin-block: var(--s8) var(--s16);
    overflow-wrap: anywhere;
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) max-content;
    gap: var(--s12);
    padding-block: var(--s8);
  }
</style>
