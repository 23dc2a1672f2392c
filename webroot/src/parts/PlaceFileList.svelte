<script lang="ts">
  import { w } from '../words'

  /** Names the documents that go with places or with a period. */
  let { paths }: { paths: string[] } = $props()
</script>

{#if paths.length}
  <p data-testid="place-files">{w.add.placeFiles} <b>{paths.join(', ')}</b></p>
{/if}

<style>
  p {
    overflow-wrap: anywhere;
  }
</style>
