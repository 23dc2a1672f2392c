<script lang="ts">
  import { type AffectedFile, losesData } from '../api/deletions'
  import { w } from '../words'
  import { bytes, count, fileName } from '../words/format'

  /** Says what a deletion does with each file that contains the deleted data. */
  let { files, hasCounts = false }: { files: AffectedFile[]; hasCounts?: boolean } = $props()

  const MAX_NAMES = 3
  const s = w.affectedFiles
  const shorten = (path: string): string => fileName(path.replace(/!?\/\*[^/]*$/, ''))
  const listCounts = (groups: Record<string, number>): string =>
    Object.entries(groups).map(([group, n]) => `${s.notImported[group] ?? w.add.kinds[group]?.name ?? group}: ${count(n)}`).join(' · ')
</script>

{#if files.length}
  <ul>
    {#each files as file, i (i)}
      <li>
        <b title={file.name}>{shorten(file.name)}</b> <span class="dim num">{bytes(file.bytes)}</span>
        {#if hasCounts}<p class="dim">{listCounts(file.contents)}</p>{/if}
        <p class={{ lost: losesData(file) }}>{s.actions[file.action]} {losesData(file) ? s.lost : ''}</p>
        {#if file.action === 'rewrite' && file.converted.length}
          {const losses = $derived(listCounts(file.losses))}
          <p class={losses ? 'lost' : 'dim'}>
            {s.converted(file.converted.slice(0, MAX_NAMES).map(shorten).join(', '), Math.max(0, file.converted.length - MAX_NAMES))}
            {losses}
          </p>
        {/if}
        {#if file.copiedFrom}<p class="dim">{s.own(file.copiedFrom)}</p>{/if}
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    gap: var(--s12);
    margin: 0;
    padding: 0;
    list-style: none;
    overflow-wrap: anywhere;
  }

  .lost {
    color: var(--bad);
  }
</style>
