<script lang="ts">
  import { onMount } from 'svelte'
  import { ApiError, errorText, secret } from '../api/http'
  import * as api from '../api/lake'
  import { type PasswordStatus, passwordStatus } from '../api/password'
  import OidcInvitation from '../oidc/OidcInvitation.svelte'
  import CopyValue from '../parts/CopyValue.svelte'
  import Rich from '../parts/Rich.svelte'
  import PasswordForm from '../password/PasswordForm.svelte'
  import CodeField from '../second-factor/CodeField.svelte'
  import { findCodeError, isCodeNeeded } from '../second-factor/errors'
  import { invitation } from '../state/invitation.svelte'
  import { w } from '../words'

  /** Asks before using up an invitation, so that a link preview or a curious administrator does not. Then offers a password, and shows the access token in a step of its own. */
  const s = w.accounts.invitation
  let signedInAs = $state('')
  let error = $state('')
  /** Undefined until the lake has asked for the code of a second factor. */
  let secondFactor = $state<string | undefined>()
  let isInvalid = $state(false)
  let busy = $state(false)
  let password = $state.raw<PasswordStatus | undefined>()
  let isPasswordSaved = $state(false)
  let isLinked = $state(false)
  let isTyped = $state(false)
  let isSkipped = $state(false)
  const isReady = $derived(isPasswordSaved || isLinked)

  $effect(() => {
    if (invitation.isAccepted || invitation.token) passwordStatus().then((found) => (password = found), (e: unknown) => (error = errorText(e)))
  })

  onMount(() => {
    if (secret.value) api.session().then(({ account }) => (signedInAs = account.name), () => {})
  })

  async function accept(event: Event) {
    event.preventDefault()
    if (busy) return
    busy = true
    try {
      await invitation.accept(secondFactor)
      error = ''
    } catch (e) {
      const code = e instanceof ApiError ? e.code : undefined
      isInvalid = code === 'token-unknown'
      if (isCodeNeeded(e)) secondFactor = ''
      else error = isInvalid ? s.invalid : code === 'account-disabled' ? w.accounts.isDisabled : (findCodeError(e) ?? errorText(e))
    }
    busy = false
  }
</script>

{#snippet token(value: string)}
  <dl class="card" data-testid="new-token"><CopyValue label={w.settings.signIn.token} {value} /></dl>
{/snippet}

<main id="main" class="standalone" data-idle="true">
  {#if isSkipped && invitation.token}
    <h1 class="large" tabindex="-1" {@attach (heading) => heading.focus()}>{s.tokenTitle}</h1>
    <p class="lead dim">{s.tokenText}</p>
    {@render token(invitation.token)}
    <p class="actions">
      <button class="button primary" onclick={() => invitation.finish()}>{s.saved}</button>
      <button class="button" onclick={() => (isSkipped = false)}>{s.backToPassword}</button>
    </p>
  {:else if invitation.isAccepted || invitation.token}
    <h1 class="large"><Rich text={isPasswordSaved ? s.passwordSaved : isLinked ? w.oidc.ready : password?.changed ? s.newPasswordTitle : s.passwordTitle} /></h1>
    {#if password && !isLinked}
      <p class="lead dim">{isPasswordSaved ? w.accounts.password.signInAs(password.name) : s.passwordText}</p>
      {#if !isPasswordSaved}<PasswordForm status={password} ondone={() => (isPasswordSaved = true)} ontyped={(hasText) => (isTyped = hasText)} />{/if}
    {/if}
    {#if error}<p class="wrong" role="alert">{error}</p>{/if}
    <OidcInvitation onlinked={() => (isLinked = true)} />
    {#if isReady && invitation.token}
      <h2>{s.tokenTitle}</h2>
      <p class="dim">{s.tokenOptional}</p>
      {@render token(invitation.token)}
    {/if}
    <p class="actions">
      {#if isReady}<button class="button primary" onclick={() => invitation.finish()} {@attach (button) => button.focus()}>{s.open}</button>
      {:else if isTyped}<span class="small dim">{s.unsaved}</span>
      {:else}<button class="button" onclick={() => (invitation.token ? (isSkipped = true) : invitation.finish())}>{password?.changed || !invitation.token ? s.cancel : s.skip}</button>{/if}
    </p>
  {:else}
    <h1 class="large"><Rich text={s.title} /></h1>
    <p class="lead dim">{s.text} {w.accounts.privacy}</p>
    {#if invitation.isRedirected && !isInvalid}<p role="status">{w.accounts.invitationRedirected}</p>{/if}
    {#if signedInAs && !isInvalid}<p role="status">{s.signedIn(signedInAs)}</p>{/if}
    {#if secondFactor !== undefined && !isInvalid}<form method="post" onsubmit={accept}><CodeField bind:value={secondFactor} takesFocus /></form>{/if}
    {#if error}<p class="wrong" role="alert">{error}</p>{/if}
    <p class="actions">
      {#if !isInvalid}<button class="button primary" onclick={accept}>{s.accept}</button>{/if}
      {#if isInvalid || signedInAs}<button class="button" onclick={() => invitation.finish()}>{!isInvalid ? s.cancel : signedInAs ? w.accounts.only.back : s.signIn}</button>{/if}
    </p>
  {/if}
</main>

<style>
  form {
    display: grid;
    gap: var(--s8);
    max-width: 360px;
  }

  h1 {
    outline: none;
  }

  h2 {
    margin-top: var(--s24);
  }

  p,
  dl {
    max-width: 640px;
    margin: 0;
    overflow-wrap: anywhere;
  }

  dl {
    padding: var(--s16);
  }
</style>
