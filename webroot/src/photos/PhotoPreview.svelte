<script lang="ts">
  import type { Entry } from '../api/types'

  /** The picture of an entry, in its card. */
  let { entry }: { entry: Entry } = $props()
  $effect(() => void entry)
</script>
