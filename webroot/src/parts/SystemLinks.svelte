<script lang="ts">
  import { SYSTEM_PAGES } from '../logic/url'
  import { w } from '../words'
</script>

{#each SYSTEM_PAGES as page (page)}<a class="button plain" href="#/{page}">{w.pages[page]}</a>{/each}
