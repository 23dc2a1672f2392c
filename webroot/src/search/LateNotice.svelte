<script lang="ts">
  import { w } from '../words'

  /** Says that a search is late, once it has been shown for some seconds. Create it again for another search. */
  const WAIT_MILLIS = 5000
  let isLate = $state(false)

  $effect(() => {
    const timer = setTimeout(() => (isLate = true), WAIT_MILLIS)
    return () => clearTimeout(timer)
  })
</script>

<div role="status">{#if isLate}<p class="dim" data-testid="search-late">{w.search.late}</p>{/if}</div>
