<!-- The best memory of today's date, or nothing if there is none. -->
<script lang="ts">
  import { Memories } from './memories.svelte'
  import MemoryCard from './MemoryCard.svelte'

  const memories = new Memories()
  const best = $derived(memories.all?.[0])
</script>

{#if best}<MemoryCard memory={best} />{/if}
