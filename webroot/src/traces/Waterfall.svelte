<script lang="ts">
  import { command } from '../api/command'
  import type { Trace } from '../api/traces'
  import { millis } from '../logic/cache'
  import CopyValue from '../parts/CopyValue.svelte'
  import { w } from '../words'
  import { waterfall } from './waterfall'

  let { trace }: { trace: Trace } = $props()
  const s = w.settings.traces
</script>

<ol class="rows" aria-label={s.spans} data-testid="waterfall">
  {#each waterfall(trace.spans) as { span, depth, left, width } (span.id)}
    <li class={{ failed: span.failed }}>
      <div class="name" style:--depth={depth}>
        {span.name}{#if span.failed}<b>{s.reasons.failed}</b>{/if}
        {#each Object.entries(span.attributes).filter(([key]) => key !== 'db.system.name') as [key, value] (key)}
          <span class="small dim">{key} = {value}</span>
        {/each}
      </div>
      <div class="track" title={s.startsAfter(millis(span.offset_millis))}><i style:left="{left}%" style:width="{width}%"></i></div>
      <span class="num">{span.millis === null ? s.notEnded : millis(span.millis)}</span>
    </li>
  {/each}
</ol>
{#if trace.omitted_spans}<p class="dim">{s.omitted(trace.omitted_spans)}</p>{/if}
<dl><CopyValue label={s.logs} value={command(`logs --trace ${trace.trace_id}`)} /></dl>

<style>
  ol,
  dl {
    margin-top: var(--s24);
  }

  dl {
    max-width: 560px;
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) 80px;
    gap: var(--s4) var(--s12);
    padding: var(--s4) 0;
  }

  .name {
    padding-inline-start: calc(var(--depth) * var(--s12));
    overflow-wrap: anywhere;
  }

  .name span {
    display: block;
  }

  .name b {
    margin-inline-start: var(--s8);
    color: var(--bad);
  }

  .track {
    position: relative;
    height: 24px;
  }

  i {
    position: absolute;
    top: 6px;
    min-width: 2px;
    height: 12px;
    border-radius: 2px;
    background: var(--text);
  }

  .failed i {
    background: var(--bad);
  }

  .num {
    text-align: end;
  }

  @media (max-width: 700px) {
    li {
      grid-template-columns: minmax(0, 1fr) auto;
    }

    .track {
      grid-area: 2 / 1 / 3 / -1;
    }
  }
</style>
