<script lang="ts">
  import type { Fault } from '../api/ask'
  import { w } from '../words'

  /** A failure in the reader's language if its code is known, and the lake's English detail. */
  let { fault }: { fault: Fault } = $props()

  const translation = $derived(w.ask.faults[fault.code ?? ''])
</script>

<p class="wrong" role="alert" data-testid="ask-fault">
  {#if translation}{translation}<br />{/if}
  <span class={{ dim: translation }} lang={fault.code && 'en'}>{fault.detail}</span>
</p>
