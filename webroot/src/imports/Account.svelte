<script lang="ts">
  import Undo2 from '@lucide/svelte/icons/undo-2'
  import * as api from '../api/lake'
  import type { Ledger, LedgerFile } from '../api/types'
  import { bytes, dateTime } from '../words/format'
  import { problemOf } from '../logic/handover'
  import { describeKinds } from '../logic/kinds'
  import { canReadAgain, canUndo, filesWithRecords, importTitle, isUnreadEntry, pathShortener } from '../logic/ledger'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import { imports } from '../state/imports.svelte'
  import { kinds } from '../state/kinds.svelte'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import BalanceBar from './BalanceBar.svelte'
  import FileRow from './FileRow.svelte'
  import KindRows from './KindRows.svelte'

  /** The account of an import: what became of every entry and every file. It can be taken back and read again. `earlier`: the imports whose place it has taken. */
  let { ledger, earlier = [], isNamed = false }: { ledger: Ledger; earlier?: Ledger[]; isNamed?: boolean } = $props()

  const MANY = 8
  let confirming = $state(false)
  let busy = $state(false)
  const files = $derived(filesWithRecords(ledger).filter((f) => !isUnreadEntry(f)))
  /** An archive reports the problems of its files. */
  const problems = $derived(files.filter((f) => !f.path.includes('!/') && problemOf(f)).slice(0, MANY))
  const unread = $derived(ledger.files.filter(isUnreadEntry))
  const shortPath = $derived(pathShortener(ledger))
  /** What it brought of each kind of data, with what was left out. */
  const parts = $derived(describeKinds(kinds.all, ledger.counts).filter((k) => k.text || ledger.without.some((name) => name === k.name)))
  const size = $derived(ledger.files.filter((f) => !f.path.includes('!')).reduce((sum, f) => sum + f.bytes, 0))

  async function run(work: () => Promise<void>) {
    busy = true
    try {
      await work()
    } catch (e) {
      lake.report(e)
    } finally {
      busy = false
    }
  }

  async function takeBack() {
    toasts.info(w.add.tookBack(await api.undoImport(ledger.id)))
    await lake.refresh()
  }
  const readAgain = (acceptFewer: boolean) => run(() => imports.readAgain(ledger.id, acceptFewer))
</script>

{#snippet fileRows(list: LedgerFile[])}
  <ul class="rows">{#each list as f (f.path)}<FileRow id={ledger.id} file={f} name={shortPath(f.path)} onaccept={() => readAgain(true)} />{/each}</ul>
{/snippet}

<div class="account">
  {#if isNamed}<h3>{importTitle(ledger)}</h3>{/if}
  {#if files.length > MANY && problems.length}{@render fileRows(problems)}{/if}
  {#if ledger.read}<BalanceBar balance={ledger} what="{importTitle(ledger)}, {bytes(size)}" />{/if}
  {#if files.length > MANY}
    <details><summary>{w.add.allFiles(files.length)}</summary>{@render fileRows(files)}</details>
  {:else if files.length}{@render fileRows(files)}{/if}
  {#if unread.length}
    <details>
      <summary>{w.add.notHistory(unread.length)}</summary>
      <ul>{#each unread as f (f.path)}<li class="dim">{shortPath(f.path)}</li>{/each}</ul>
    </details>
  {/if}
  {#if canUndo(ledger) && parts.length}
    <details data-testid="kinds"><summary>{w.add.kindsOf}</summary><KindRows rows={parts} without={ledger.without} id={ledger.id} /></details>
  {/if}
  {#if ledger.automatic}<p class="dim">{w.rereads.automatic}</p>{/if}
  {#each earlier as e (e.id)}<p class="dim">{w.add.replaced(dateTime(e.started))}</p>{/each}
  <p class="actions">
    {#if canUndo(ledger)}
      <button class="button" onclick={() => (confirming = true)} disabled={busy} data-testid="undo"><Undo2 size={18} strokeWidth={1.75} aria-hidden="true" />{w.add.takeBack}</button>
    {/if}
    {#if canReadAgain(ledger)}<button class="button plain" onclick={() => readAgain(false)} disabled={busy} data-testid="read-again">{w.add.readAgain}</button>{/if}
    {#if ledger.originals.files}<span class="dim">{w.add.copyKept(ledger.originals.bytes)}</span>{/if}
  </p>
</div>

<ConfirmDialog bind:open={confirming} title={w.add.takeBackTitle(importTitle(ledger))} confirm={w.add.takeBack} onconfirm={() => run(takeBack)}>{w.add.takeBackText}</ConfirmDialog>

<style>
  .account {
    padding-top: var(--s16);
  }

  h3 {
    margin-bottom: var(--s8);
    color: var(--text);
    font: 620 var(--t16);
  }

  ul {
    border-top: 1px solid var(--line);
  }

  details {
    padding: var(--s8) 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }

  details ul {
    border: 0;
  }

  summary {
    width: fit-content;
    list-style: none;
    color: var(--accent);
    font-weight: 560;
    cursor: pointer;
  }

  .actions {
    align-items: center;
  }

  .actions span {
    margin-inline-start: auto;
  }

  @media (max-width: 700px) {
    .actions span {
      margin: 0;
    }
  }
</style>
