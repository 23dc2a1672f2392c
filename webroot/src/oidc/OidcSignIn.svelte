<script lang="ts">
  import { providerName } from '../api/oidc'
  import { w } from '../words'
  import { signInFlow } from './flow'
  import ProviderButton from './ProviderButton.svelte'

  /** The provider's button on the sign-in page. If the lake does not respond, the form beside it says so. */
  const loading = providerName().catch(() => undefined)
</script>

{#await loading then name}
  {#if name}<div><ProviderButton label={w.oidc.signIn(name)} flow={signInFlow} /></div>{/if}
{/await}

<style>
  div {
    margin: var(--s24) 0;
  }
</style>
