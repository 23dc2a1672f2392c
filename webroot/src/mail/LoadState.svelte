<script lang="ts">
  import { w } from '../words'

  /** What stands in for a response while it is loading, or after it has failed. */
  let { of }: { of: { isSettled: boolean; error: string | undefined; retry: () => void } } = $props()
</script>

{#if of.error}
  <p role="alert">{of.error} <button class="link" onclick={of.retry}>{w.tryAgain}</button></p>
{:else if !of.isSettled}
  <div class="skeleton" role="status"><span class="visually-hidden">{w.entries.loading}</span></div>
{/if}

<style>
  p,
  div {
    margin: var(--s16) 0;
  }

  div {
    height: 72px;
  }
</style>
