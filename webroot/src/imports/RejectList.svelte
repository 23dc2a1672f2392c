<script lang="ts">
  import * as api from '../api/lake'
  import type { ImportId, LedgerFile, Reject } from '../api/types'
  import { count, fileName, words } from '../words/format'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** The lines of a file that were left out, by reason, and on request one by one. */
  let { id, file }: { id: ImportId; file: LedgerFile } = $props()
  const PAGE_SIZE = 10
  const LARGEST_PAGE = 1000
  let list = $state.raw<Reject[]>([])
  let total = $state(0)
  let busy = $state(false)

  /** Of what the person left out or deleted there are no lines to show. */
  const hasLines = $derived(file.rejects.some((r) => !r.reason.endsWith('-by-you')))
  const reason = (r: string): string => w.add.reasons[r]?.[0] ?? words(r)

  async function load(work: () => Promise<void>) {
    busy = true
    try {
      await work()
    } catch (e) {
      lake.report(e, () => void load(work))
    } finally {
      busy = false
    }
  }

  async function showMore() {
    const next = await api.rejects(id, file.path, list.length, PAGE_SIZE)
    list = [...list, ...next.rejects]
    total = next.total
  }

  /** Saves all lines as a text file: reason, field, place and line, with tabs between them. */
  async function save() {
    const all: Reject[] = []
    for (let more = true; more; ) {
      const next = await api.rejects(id, file.path, all.length, LARGEST_PAGE)
      all.push(...next.rejects)
      more = next.rejects.length > 0 && all.length < next.total
    }
    const text = all.map((r) => [reason(r.reason), r.field, r.position, r.fragment?.replace(/\s+/g, ' ')].map((v) => v ?? '').join('\t')).join('\n')
    const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(new Blob([text], { type: 'text/plain' })), download: `${fileName(file.path)}.txt` })
    link.click()
    URL.revokeObjectURL(link.href)
  }
</script>

<table class="facts">
  <tbody>
    {#each file.rejects as r (r.reason)}
      <tr><th scope="row">{reason(r.reason)}</th><td class="dim">{w.add.reasons[r.reason]?.[1] ?? ''}</td><td>{count(r.count)}</td></tr>
    {/each}
  </tbody>
</table>
{#if list.length}
  <div class="lines">
    <table class="facts small">
      <thead><tr><th scope="col">{w.add.line.reason}</th><th scope="col">{w.add.line.field}</th><th scope="col">{w.add.line.position}</th><th scope="col">{w.add.line.fragment}</th></tr></thead>
      <tbody>
        {#each list as r, i (i)}
          <tr><td>{reason(r.reason)}</td><td>{r.field ?? ''}</td><td class="num">{r.position ?? ''}</td><td><code>{r.fragment ?? ''}</code></td></tr>
        {/each}
      </tbody>
    </table>
  </div>
{/if}
{#if hasLines}
  <p class="links">
    {#if !list.length}<button class="link" onclick={() => load(showMore)} disabled={busy}>{w.add.showLines}</button>
    {:else if list.length < total}<button class="link" onclick={() => load(showMore)} disabled={busy}>{w.add.moreLines(Math.min(PAGE_SIZE, total - list.length))}</button>{/if}
    <button class="link" onclick={() => load(save)} disabled={busy}>{w.add.saveLines}</button>
  </p>
{/if}

<style>
  table:not(.small) th {
    width: 34.7%;
  }

  .lines {
    overflow-x: auto;
    border-top: 1px solid var(--line);
  }

  .lines th,
  .lines td {
    padding-inline-end: var(--s16);
    text-align: start;
    vertical-align: top;
    white-space: nowrap;
  }

  .lines thead th {
    color: var(--dim);
  }

  .lines td:last-child {
    width: 100%;
    white-space: normal;
    overflow-wrap: anywhere;
  }

  .links {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8) var(--s24);
    padding: var(--s8) 0;
  }

  @media (max-width: 700px) {
    table:not(.small) th {
      width: auto;
    }

    table:not(.small) td.dim {
      display: none;
    }
  }
</style>
