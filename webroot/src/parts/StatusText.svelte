<script lang="ts">
  import { w } from '../words'

  /** A status report of the server in the page's language. What cannot be translated is one click away. */
  let { detail }: { detail: string } = $props()

  const { text, original } = $derived(w.settings.healthPage.describe(detail))
</script>

{text}
{#if original}<details data-testid="original"><summary class="link small">{w.settings.healthPage.original}</summary><span lang="en">{original}</span></details>{/if}
