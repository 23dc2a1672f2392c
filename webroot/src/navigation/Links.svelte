<script lang="ts">
  import type { Link } from './links'

  let { links }: { links: Link[] } = $props()
</script>

{#each links as { name, href, isCurrent } (name)}<a {href} aria-current={isCurrent ? 'page' : undefined}>{name}</a>{/each}
