<script lang="ts">
  import { w } from '../words'

  /** A failure in the reader's language, followed by the lake's English detail. */
  let { code, detail }: { code: string | undefined; detail: string } = $props()
  const reasons: Record<string, string> = w.connections.problems
</script>

<p class="wrong" data-testid="connection-problem">{reasons[code ?? ''] ?? w.connections.failed}<br /><span class="dim" lang="en">{detail}</span></p>
