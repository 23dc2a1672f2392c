<script lang="ts">
  import { w } from '../words'

  /** Links to the pages for the owner of the lake. */
  const PAGES = ['alerts', 'pipeline', 'traces', 'indexes', 'cache', 'cluster'] as const
</script>

{#each PAGES as page (page)}<a class="button plain" href="#/{page}">{w.pages[page]}</a>{/each}
