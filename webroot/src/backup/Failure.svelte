<script lang="ts">
  import type { Attempt } from './attempt.svelte'

  /** Why the last request of a section failed. */
  let { attempt }: { attempt: Attempt } = $props()
</script>

{#if attempt.problem}<p class="wrong" role="alert">{attempt.problem} <span lang="en">{attempt.detail}</span></p>{/if}
