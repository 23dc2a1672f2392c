<script lang="ts">
  import { errorText } from '../api/http'
  import { providerName } from '../api/oidc'
  import { w } from '../words'
  import { signInFlow } from './flow'
  import ProviderButton from './ProviderButton.svelte'

  /** The provider's button on the sign-in page. */
  const loading = providerName()
</script>

{#await loading then name}
  {#if name}<div><ProviderButton label={w.oidc.signIn(name)} flow={signInFlow} /></div>{/if}
{:catch e}
  <p class="dim small" role="status">{w.oidc.unknown} {errorText(e)}</p>
{/await}

<style>
  div {
    margin: var(--s24) 0;
  }
</style>
