<script lang="ts">
  /** Text in which *stars*, or another mark, make words bold. */
  let { text, mark = '*' }: { text: string; mark?: string } = $props()
  const pieces = $derived(text.split(mark))
</script>

{#each pieces as piece, i (i)}{#if i % 2}<b>{piece}</b>{:else}{piece}{/if}{/each}
