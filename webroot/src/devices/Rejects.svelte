<script lang="ts">
  import * as api from '../api/devices'
  import { clock, count } from '../words/format'
  import { reasonOf } from '../logic/live'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** What was left out of a journal: by reason, and on request as it was sent. */
  let { id, journal }: { id: string; journal: api.Journal } = $props()
  const PAGE_SIZE = 10
  let shown = $state.raw<{ rejects: api.Rejected[]; total: number } | undefined>()

  function showMore() {
    const before = shown?.rejects ?? []
    api.rejects(id, journal.day, before.length, PAGE_SIZE).then((next) => (shown = { ...next, rejects: [...before, ...next.rejects] }), (e: unknown) => lake.report(e))
  }
</script>

<h3>{w.live.journals.why}</h3>
<table class="facts">
  <tbody>
    {#each journal.rejects as r (r.reason)}
      {const [name, meaning] = $derived(reasonOf(r.reason))}
      <tr><th scope="row">{name} <span class="dim">{meaning}</span></th><td>{count(r.count)}</td></tr>
    {/each}
  </tbody>
</table>
{#each shown?.rejects ?? [] as r, i (i)}
  <p class="small"><span class="dim">{[clock(r.received), reasonOf(r.reason)[0], r.field].filter(Boolean).join(', ')}</span><br /><code>{r.fragment}</code></p>
{/each}
{#if !shown || shown.rejects.length < shown.total}
  <button class="link" onclick={showMore}>{shown ? w.add.moreLines(Math.min(PAGE_SIZE, shown.total - shown.rejects.length)) : w.live.journals.show}</button>
{/if}

<style>
  h3 {
    margin-top: var(--s16);
    color: var(--text);
    font: 620 var(--t16);
  }

  p {
    padding: var(--s8) 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
</style>
