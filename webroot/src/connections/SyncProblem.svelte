<script lang="ts">
  import { w } from '../words'
  import { locale } from '../words/locale'

  /** One reason for a failure. The lake's own sentence is the more exact one, but it is English, so other languages fold it away. */
  let { code, detail }: { code: string | undefined; detail: string } = $props()
  const reasons: Record<string, string> = w.connections.problems
  const isEnglish = locale.tag.startsWith('en')
  const reason = $derived((isEnglish && detail) || (reasons[code ?? ''] ?? w.connections.failed))
</script>

<div data-testid="connection-problem">
  <p class="wrong">{reason}</p>
  {#if detail && !isEnglish}<details><summary class="link">{w.add.details}</summary><p class="dim" lang="en">{detail}</p></details>{/if}
</div>
