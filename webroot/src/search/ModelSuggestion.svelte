<script lang="ts">
  import { onMount } from 'svelte'
  import { lake } from '../state/lake.svelte'
  import { declineSuggestion, loadSuggestion, searchModels } from '../state/search-models.svelte'
  import { w } from '../words'

  /** Tells the administrator that the multilingual model would help. */
  const s = w.search.models

  onMount(loadSuggestion)
</script>

{#if searchModels.latest?.suggested}
  <p class="actions small dim" data-testid="model-suggestion">
    {s.suggestion}
    <a class="link" href="#/settings/search">{w.search.toSettings}</a>
    <button class="link" onclick={() => declineSuggestion().catch((e: unknown) => lake.report(e))}>{s.decline}</button>
  </p>
{/if}

<style>
  .actions {
    align-items: baseline;
    column-gap: var(--s16);
  }
</style>
