<script lang="ts">
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** Stands in for a system page while the account is unknown, and for members. */
  const s = w.accounts.only
</script>

{#if lake.session}
  <div class="page" data-idle="true">
    <h1>{s.title}</h1>
    <p class="lead dim">{s.text(lake.session.account.name)} <a class="link" href="#/life">{s.back}</a></p>
  </div>
{:else}
  <h1 class="visually-hidden">{w.pages[router.route.page]}</h1>
{/if}
