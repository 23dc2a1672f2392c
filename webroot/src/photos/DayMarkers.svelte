<script lang="ts">
  import type { Entry } from '../api/types'

  /** The photos among the entries of a day, on its map. */
  let { entries, view }: { entries: Entry[]; view: unknown } = $props()
  $effect(() => void [entries, view])
</script>
