<script lang="ts">
  import type { Reason, Traces } from '../api/traces'
  import { millis } from '../logic/cache'
  import { recentTime } from '../words/format'
  import Choice from '../parts/Choice.svelte'
  import { w } from '../words'

  let { list }: { list: Traces } = $props()
  const s = w.settings.traces
  const REASONS = ['slow', 'failed', 'import'] as const

  let reason = $state<Reason | undefined>()
  const shown = $derived(list.traces.filter((trace) => !reason || trace.reason === reason))
</script>

<div class="filter">
  <Choice label={s.show} options={[[undefined, s.all], ...REASONS.map((one) => [one, s.reasons[one]] as const)]} value={reason} onchoose={(chosen) => (reason = chosen)} />
</div>
<ol class="rows" data-testid="traces">
  {#each shown as trace (trace.id)}
    <li>
      <a class="link" href="#/traces/{trace.id}">{trace.name}</a>
      <span class={{ failed: trace.reason === 'failed' }}>{s.reasons[trace.reason]}</span>
      <time class="dim num" datetime={trace.start}>{recentTime(trace.start)}</time>
      <span class="num duration">{millis(trace.millis)}</span>
    </li>
  {:else}
    <li class="dim empty">{s.none}</li>
  {/each}
</ol>

<style>
  .filter {
    margin: var(--s24) 0 var(--s12);
  }

  li:not(.empty) {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 128px 160px 80px;
    gap: 0 var(--s12);
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  a {
    justify-self: start;
  }

  .failed {
    color: var(--bad);
  }

  .duration {
    text-align: end;
  }

  @media (max-width: 700px) {
    li:not(.empty) {
      grid-template-columns: auto minmax(0, 1fr) auto;
    }

    a {
      grid-column: 1 / -1;
    }
  }
</style>
