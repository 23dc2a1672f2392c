<script lang="ts">
  import type { Region } from '../api/cache'
  import { MIN_REQUESTS, percent, policyName, rankedShadows, shortDuration } from '../logic/cache'
  import { w } from '../words'

  /** What the same requests would have cost under every policy. */
  let { region }: { region: Region } = $props()
  const s = w.settings.cachePage
  const rows = $derived(rankedShadows(region))
  const maxSaved = $derived(Math.max(1e-9, ...rows.map((r) => r.databaseSecondsSaved)))
</script>

<details>
  <summary>{s.policies}</summary>
  {#if rows.length}
    <div class="scroll">
      <table class="facts num">
        <thead class="small dim"><tr>{#each s.policyColumns as column (column)}<th scope="col">{column}</th>{/each}</tr></thead>
        <tbody>
          {#each rows as r (r.policy)}
            <tr class={{ used: r.policy === region.policy }}>
              <th scope="row">{policyName(r.policy)}{#if r.policy === region.policy}<span class="visually-hidden"> ({s.isInUse})</span>{/if}</th>
              <td>{percent(r.hitRatio)}</td>
              <td>{percent(r.byteHitRatio)}</td>
              <td class="saved"><span>{shortDuration(r.databaseSecondsSaved)}</span><i style:width="{(r.databaseSecondsSaved / maxSaved) * 100}%" aria-hidden="true"></i></td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
    <p class="small dim">{s.policiesText}</p>
  {:else}
    <p class="small dim">{s.policiesLater(MIN_REQUESTS)}</p>
  {/if}
</details>

<style>
  summary {
    padding: var(--s8) 0;
    color: var(--accent);
    font-weight: 560;
    cursor: pointer;
  }

  .scroll {
    overflow-x: auto;
    margin-bottom: var(--s8);
  }

  .facts :is(th, td) {
    padding: 6px 0 6px var(--s12);
    text-align: end;
    white-space: nowrap;
  }

  .facts th:first-child {
    padding-inline-start: 0;
    text-align: start;
  }

  .used > * {
    font-weight: 620;
  }

  .saved {
    position: relative;
    width: 40%;
  }

  .saved i {
    position: absolute;
    bottom: 3px;
    inset-inline-end: 0;
    height: 3px;
    border-radius: 2px;
    background: var(--text);
  }
</style>
