<script lang="ts">
  import type { FolderCount } from '../api/connections'
  import { w } from '../words'

  /** How many of the records on the server the lake has, in all and for each folder. */
  let { counts }: { counts: FolderCount[] } = $props()
  const s = w.connections

  function describe(folders: FolderCount[]): string {
    const fetched = folders.reduce((sum, f) => sum + f.fetched, 0)
    const wanted = folders.reduce((sum, f) => sum + f.missing, fetched)
    const leftOut: Partial<Record<keyof typeof s.reasons, number>> = {}
    for (const { reason, count } of folders.flatMap((f) => f.leftOut)) leftOut[reason] = (leftOut[reason] ?? 0) + count
    const reasons = Object.entries(leftOut).map(([reason, count]) => s.reasons[reason as keyof typeof s.reasons](count))
    return [(wanted > 0 || !reasons.length) && s.counted(fetched, wanted), reasons.length && s.leftOut(reasons.join(', '))].filter(Boolean).join(' · ')
  }
</script>

<details data-testid="connection-counts">
  <summary class="num">{describe(counts)}</summary>
  <ul class="small num">
    {#each counts as count, index (index)}
      <li class={{ wrong: count.missing > 0 }}><bdi>{count.folder}</bdi>: {describe([count])}</li>
    {/each}
  </ul>
</details>
{#each counts.filter((count) => count.mayHideOlder) as { folder, total }, index (index)}
  <p class="small">{s.mayHideOlder(folder, total)}</p>
{/each}

<style>
  summary {
    cursor: pointer;
  }

  ul {
    margin: var(--s4) 0;
    padding-inline-start: var(--s16);
    list-style: none;
  }
</style>
