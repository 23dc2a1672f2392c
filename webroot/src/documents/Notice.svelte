<script lang="ts">
  import type { DocumentDetails } from '../api/documents'
  import { explainState } from '../logic/documents'
  import { w } from '../words'

  /** Says why a document lacks text, and what can be done about it. */
  let { file, onrecognise }: { file: DocumentDetails; onrecognise: () => void } = $props()

  const d = w.documents
  const isRunning = $derived(file.recognition === 'running')
</script>

{#if isRunning || file.state !== 'ready' || file.truncated}
  <p class="notice" role="status" data-testid="document-notice">
    {isRunning ? d.ocr.running : explainState(file) || d.truncated}
    {#if file.state === 'needs-ocr' && !isRunning}
      {#if file.recognition === 'available'}<button class="button" onclick={onrecognise}>{d.ocr.recogniseNow}</button>{/if}
      <a class="button" href="#/settings/ocr">{d.ocr.settings}</a>
    {/if}
  </p>
{/if}

<style>
  .notice {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s4) var(--s12);
    margin-top: var(--s4);
    font: var(--t16);
  }
</style>
