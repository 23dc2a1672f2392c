<script lang="ts">
  import { onMount } from 'svelte'
  import { identities, providerName } from '../api/oidc'
  import { invitation } from '../state/invitation.svelte'
  import { w } from '../words'
  import FailureText from './FailureText.svelte'
  import { describeFailure, type Failure, takeLinked } from './flow'
  import ProviderButton from './ProviderButton.svelte'

  /** Offers to link an identity once an invitation is accepted. */
  let { onlinked }: { onlinked?: () => void } = $props()
  const s = w.oidc
  const hasReturned = takeLinked()
  let name = $state<string | undefined>()
  let label = $state<string | undefined>()
  let failure = $state.raw<Failure | undefined>()

  onMount(() => void load().catch((e: unknown) => (failure = describeFailure(e))))

  async function load() {
    const found = await providerName()
    if (found) label = (await identities()).at(-1)?.label
    name = found
    if (hasReturned) onlinked?.()
  }
</script>

{#if name}
  <section data-testid="oidc-invitation">
    <h2>{s.signIn(name)}</h2>
    {#if label !== undefined}
      <p role="status">{s.linkedAs(name, label)}</p>
    {:else}
      <p class="dim">{s.invitation(name)} {invitation.token ? s.tokenKept : ''}</p>
      <ProviderButton label={s.link(name)} flow={() => ({ purpose: 'link', hash: location.hash })} />
    {/if}
  </section>
{:else if failure}
  <FailureText {failure} />
{/if}

<style>
  section {
    display: grid;
    gap: var(--s16);
    max-width: 640px;
    margin-top: var(--s24);
    overflow-wrap: anywhere;
  }
</style>
