<script lang="ts">
  import { onMount } from 'svelte'
  import { identities, type Identity, providerName, unlinkIdentity } from '../api/oidc'
  import { clock, recentDay } from '../words/format'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import Section from '../settings/Section.svelte'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { CALLBACK_PATH, takeLinked } from './flow'
  import ProviderButton from './ProviderButton.svelte'

  /** Lists, links and unlinks the identities of the account. */
  const s = w.oidc
  const hasReturned = takeLinked()
  let name = $state('')
  let all = $state.raw<Identity[] | undefined>()
  let unlinking = $state.raw<Identity | undefined>()
  let confirming = $state(false)
  let actions = $state<HTMLElement>()

  onMount(() => void load().catch((e: unknown) => lake.report(e)))

  async function load() {
    name = (await providerName()) ?? ''
    if (name) all = await identities()
    if (!hasReturned) return
    toasts.info(s.linkedAs(name, all?.at(-1)?.label ?? ''))
    actions?.focus()
  }

  const describe = (identity: Identity): string => identity.label || identity.subject

  async function unlink(identity: Identity) {
    try {
      await unlinkIdentity(identity.id)
      toasts.info(s.unlinked(describe(identity)))
      actions?.focus()
      all = await identities()
    } catch (e) {
      lake.report(e)
    }
  }
</script>

{#snippet row(identity: Identity)}
  <div class="identity" data-testid="oidc-identity">
    <p><bdi>{describe(identity)}</bdi> <span class="dim">{new URL(identity.issuer).host}</span></p>
    <p class="small dim">{s.linked(recentDay(identity.linked))} · {identity.last_used ? w.apiKeys.used(w.settings.when(recentDay(identity.last_used), clock(identity.last_used))) : w.apiKeys.unused}</p>
  </div>
  <button class="link" aria-label="{s.unlink}: {describe(identity)}" onclick={() => ([unlinking, confirming] = [identity, true])}>{s.unlink}</button>
{/snippet}

{#if name}
  <Section title={s.signIn(name)} items={all} {row} few={20} none={s.none(name)}>
    <div class="linking" tabindex="-1" bind:this={actions}>
      <ProviderButton label={s.link(name)} flow={() => ({ purpose: 'link', hash: location.hash })}>
        {#snippet stale()}<button class="button primary" onclick={() => lake.signOut()}>{s.signInAgain}</button>{/snippet}
      </ProviderButton>
      {#if lake.isOwner}<p class="small dim">{s.redirectUri(name)} {location.origin}{CALLBACK_PATH}</p>{/if}
    </div>
    {#if unlinking}<ConfirmDialog bind:open={confirming} title={s.unlinkTitle} confirm={s.unlink} onconfirm={() => unlinking && unlink(unlinking)}>{s.unlinkText(describe(unlinking))}</ConfirmDialog>{/if}
  </Section>
{/if}

<style>
  .identity,
  .linking {
    padding-block: var(--s8);
    overflow-wrap: anywhere;
  }

  .linking {
    display: grid;
    gap: var(--s8);
    outline: 0;
  }

  @media (min-width: 701px) {
    .linking {
      padding-inline: var(--s12);
    }
  }
</style>
