<script lang="ts">
  import type { Row } from '../logic/search-rows'
  import { w } from '../words'
  import type { ResultTicks } from './result-ticks.svelte'

  /** The check box of a result. One that is no item keeps the space. */
  let { row, ticks }: { row: Row; ticks: ResultTicks } = $props()
</script>

{#if row.itemIds}
  <label><input type="checkbox" checked={ticks.has(row)} onchange={() => ticks.toggle(row)} aria-label={w.photos.selectOne(row.title.text)} data-testid="select-result" /></label>
{:else}
  <span></span>
{/if}

<style>
  label,
  span {
    display: grid;
    flex: none;
    width: 42px;
    min-height: 40px;
    place-items: center;
  }

  label {
    cursor: pointer;
  }

  input {
    width: 18px;
    height: 18px;
    margin: 0;
    accent-color: var(--text);
  }
</style>
