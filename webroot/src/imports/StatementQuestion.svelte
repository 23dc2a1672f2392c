<script lang="ts">
  import type { ImportId } from '../api/types'
  import StatementMapping from './StatementMapping.svelte'

  /** Opens the mapping of a table. Its file is read only then. */
  let { id, path, options, label, isOpen = false }: { id: ImportId; path: string; options: Record<string, string>; label: string; isOpen?: boolean } = $props()
</script>

<details bind:open={isOpen}>
  <summary>{label}</summary>
  {#if isOpen}<StatementMapping {id} {path} {options} />{/if}
</details>

<style>
  summary {
    width: fit-content;
    list-style: none;
    color: var(--accent);
    font-weight: 560;
    cursor: pointer;
  }
</style>
