<script lang="ts">
  import { onMount } from 'svelte'
  import { ApiError, errorText, secret } from '../api/http'
  import * as api from '../api/lake'
  import CopyValue from '../parts/CopyValue.svelte'
  import Rich from '../parts/Rich.svelte'
  import { invitation } from '../state/invitation.svelte'
  import { w } from '../words'

  /** Asks before using up an invitation, so that a link preview or a curious administrator does not. Then shows the access token. */
  const s = w.accounts.invitation
  let signedInAs = $state('')
  let error = $state('')
  let isInvalid = $state(false)
  let busy = $state(false)

  onMount(() => {
    if (secret.value) api.session().then(({ account }) => (signedInAs = account.name), () => {})
  })

  async function accept() {
    if (busy) return
    busy = true
    try {
      const isSignedIn = await invitation.signIn(invitation.code ?? '', location.hash)
      if (isSignedIn && !invitation.token) await invitation.finish()
    } catch (e) {
      const code = e instanceof ApiError ? e.code : undefined
      isInvalid = code === 'token-unknown'
      error = isInvalid ? s.invalid : code === 'account-disabled' ? w.accounts.isDisabled : errorText(e)
    }
    busy = false
  }
</script>

<main id="main" data-idle="true">
  {#if invitation.token}
    <h1 class="large" tabindex="-1" {@attach (heading) => heading.focus()}><Rich text={s.tokenTitle} /></h1>
    <p class="lead dim">{s.tokenText}</p>
    <dl class="card" data-testid="new-token"><CopyValue label={w.settings.signIn.token} value={invitation.token} /></dl>
    <p class="actions"><button class="button primary" onclick={() => invitation.finish()}>{s.saved}</button></p>
  {:else}
    <h1 class="large"><Rich text={s.title} /></h1>
    <p class="lead dim">{s.text} {w.accounts.privacy}</p>
    {#if invitation.isRedirected && !isInvalid}<p role="status">{w.accounts.invitationRedirected}</p>{/if}
    {#if signedInAs && !isInvalid}<p role="status">{s.signedIn(signedInAs)}</p>{/if}
    {#if error}<p class="wrong" role="alert">{error}</p>{/if}
    <p class="actions">
      {#if !isInvalid}<button class="button primary" onclick={accept}>{s.accept}</button>{/if}
      {#if isInvalid || signedInAs}<button class="button" onclick={() => invitation.finish()}>{!isInvalid ? s.cancel : signedInAs ? w.accounts.only.back : s.signIn}</button>{/if}
    </p>
  {/if}
</main>

<style>
  main {
    display: grid;
    align-content: start;
    gap: var(--s16);
    height: 100%;
    padding: var(--s64) var(--margin) var(--s40);
    overflow: auto;
  }

  h1 {
    outline: 0;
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
