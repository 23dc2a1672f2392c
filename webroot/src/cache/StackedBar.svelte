<script lang="ts">
  import type { BarPart } from '../logic/cache'
  import { widths } from '../logic/cache'

  interface Props {
    title: string
    /** Text to the right of the title. */
    note?: string
    parts: BarPart[]
    /** The value of a full bar. Default: the sum of the parts. */
    total?: number
    /** Replaces the legend if all parts are 0. */
    emptyText?: string
  }
  /** What something is made of, as one bar. */
  let { title, note = '', parts, total, emptyText = '' }: Props = $props()
  const sum = $derived(parts.reduce((s, p) => s + p.value, 0))
  const percents = $derived(widths(parts.map((p) => p.value), total ?? sum))
  const description = $derived(`${title}: ${parts.map((p) => `${p.label} ${p.text}`).join(', ')}${note ? `; ${note}` : ''}`)
</script>

<figure aria-label={description}>
  <p aria-hidden="true"><span>{title}</span><span class="dim num">{note}</span></p>
  <div class="bar" aria-hidden="true">
    {#each parts as p, i (p.key)}{#if p.value}<i class={p.key} style:width="{percents[i]}%" title="{p.label} {p.text}: {p.meaning}"></i>{/if}{/each}
  </div>
  <figcaption class="small num" aria-hidden="true">
    {#if sum || !emptyText}
      {#each parts as p (p.key)}<span class={{ dim: !p.value }} title={p.meaning}><i class={p.key}></i>{p.label} {p.text}</span>{/each}
    {:else}<span class="dim">{emptyText}</span>{/if}
  </figcaption>
</figure>

<style>
  p,
  figcaption {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s16);
  }

  figcaption {
    justify-content: flex-start;
  }

  .bar {
    display: flex;
    gap: 1px;
    overflow: hidden;
    height: 12px;
    margin: var(--s4) 0;
    border-radius: 2px;
    background: var(--press);
  }

  figcaption i {
    display: inline-block;
    width: 10px;
    height: 10px;
    margin-inline-end: 6px;
    border-radius: 2px;
  }

  .heap,
  .saved {
    background: var(--text);
  }

  .warmed,
  .staged {
    background: var(--days3);
  }

  .redis {
    background: var(--edge);
  }

  .store {
    background: repeating-linear-gradient(135deg, var(--gap) 0 1px, transparent 1px 3px) var(--ground);
    box-shadow: inset 0 0 0 1px var(--gap);
  }
</style>
