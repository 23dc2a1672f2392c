<script lang="ts">
  import Check from '@lucide/svelte/icons/check'
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import type { Balance } from '../api/types'
  import { count } from '../words/format'
  import { isBalanced, segments } from '../logic/ledger'
  import { w } from '../words'

  /** What became of every entry that was read. `what`: the file or files. `meanings`: for what came in no file. */
  let { balance, what, meanings }: { balance: Balance; what: string; meanings?: typeof MEANINGS } = $props()
  const a = w.add.account
  const parts = $derived(segments(balance))
  const MEANINGS = { stored: a.storedText, duplicate: a.duplicateText, superseded: a.supersededText, rejected: a.rejectedText }
</script>

<figure>
  <div class="bar" aria-hidden="true">{#each parts as p (p.key)}{#if p.count}<i class={p.key} style:width="{p.width}%"></i>{/if}{/each}</div>
  <figcaption>
    <table class="facts">
      <tbody>
        <tr><th scope="row">{a.read}</th><td class="dim">{what}</td><td>{count(balance.read)}</td></tr>
        {#each parts as p (p.key)}
          {#if p.count || p.key !== 'superseded'}
            <tr><th scope="row"><i class="swatch {p.key}"></i>{a[p.key]}</th><td class="dim">{p.count ? (meanings ?? MEANINGS)[p.key] : ''}</td><td>{count(p.count)}</td></tr>
          {/if}
        {/each}
      </tbody>
    </table>
    {#if balance.read}
      <p class="note {isBalanced(balance) ? 'ok' : 'bad'}">
        {#if isBalanced(balance)}<Check size={20} strokeWidth={1.75} aria-hidden="true" /><span class="dim">{a.addsUp}</span>
        {:else}<TriangleAlert size={20} strokeWidth={1.75} aria-hidden="true" />{a.doesNotAddUp}{/if}
      </p>
    {/if}
  </figcaption>
</figure>

<style>
  table:not(.small) th {
    width: 34.7%;
  }

  .bar {
    display: flex;
    gap: 2px;
    height: 8px;
    margin-bottom: var(--s4);
  }

  .bar i {
    border-radius: 2px;
  }

  .swatch {
    display: inline-block;
    width: 12px;
    height: 12px;
    margin-inline-end: var(--s8);
    border-radius: 2px;
  }

  .stored {
    background: var(--text);
  }

  .duplicate {
    background: var(--edge);
  }

  .superseded {
    background: var(--line);
  }

  .rejected {
    background: var(--bad);
  }

  .note {
    padding: var(--s8) 0;
    border-top: 1px solid var(--line);
  }

  @media (max-width: 700px) {
    table:not(.small) th {
      width: auto;
    }

    td.dim {
      display: none;
    }
  }
</style>
