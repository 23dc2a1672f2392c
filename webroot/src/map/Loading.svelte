<script lang="ts">
  import { w } from '../words'

  /** Says that a map is loading. It appears after a delay, so that it does not flash on fast loads. */
  const DELAY = 500

  let isLate = $state(false)
  $effect(() => {
    const timer = setTimeout(() => (isLate = true), DELAY)
    return () => clearTimeout(timer)
  })
</script>

{#if isLate}<p class="card small" role="status" data-testid="map-loading">{w.map.loading}</p>{/if}

<style>
  p {
    position: absolute;
    z-index: 1;
    top: 120px;
    left: 50%;
    padding: var(--s4) var(--s12);
    white-space: nowrap;
    transform: translateX(-50%);
    pointer-events: none;
  }
</style>
