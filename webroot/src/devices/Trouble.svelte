<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import type { Snippet } from 'svelte'

  /** Something that keeps messages from the lake, in a sentence. */
  let { children }: { children: Snippet } = $props()
</script>

<p class="note bad" data-testid="trouble"><TriangleAlert size={20} strokeWidth={1.75} aria-hidden="true" /><span>{@render children()}</span></p>
