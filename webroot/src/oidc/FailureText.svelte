<script lang="ts">
  import type { Failure } from './flow'

  /** Why a sign-in or a link has failed. */
  let { failure }: { failure: Failure } = $props()
</script>

<div role="alert">
  <p class="wrong">{failure.text}</p>
  {#if failure.detail}<p class="small dim" lang="en">{failure.detail}</p>{/if}
</div>

<style>
  div {
    display: grid;
    gap: var(--s4);
    max-width: 560px;
    overflow-wrap: anywhere;
  }

  .wrong {
    font: var(--t16);
  }
</style>
