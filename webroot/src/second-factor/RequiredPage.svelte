<script lang="ts">
  import { type PasswordStatus, passwordStatus } from '../api/password'
  import Rich from '../parts/Rich.svelte'
  import PasswordForm from '../password/PasswordForm.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import RecoveryCodes from './RecoveryCodes.svelte'
  import Setup from './Setup.svelte'

  /** All that a member sees while the administrator requires a second factor and the account has none. */
  const s = w.accounts.secondFactor
  let password = $state.raw<PasswordStatus | undefined>()
  let codes = $state.raw<string[] | undefined>()

  passwordStatus().then((found) => (password = found), (e: unknown) => lake.report(e))
</script>

<main id="main" class="standalone" data-idle={!!password}>
  <h1 class="large"><Rich text={s.requiredTitle} /></h1>
  <div>
    {#if codes}<RecoveryCodes {codes} ondone={() => location.reload()} />
    {:else}
      <p class="dim">{s.requiredText} {password && !password.changed ? s.passwordFirst : ''}</p>
      {#if password?.changed}<Setup ondone={(created) => (codes = created)} />
      {:else if password}<PasswordForm status={password} ondone={(saved) => (password = saved)} />{/if}
      <p><button class="link" onclick={() => lake.signOut()}>{w.settings.signOut}</button></p>
    {/if}
  </div>
</main>

<style>
  div {
    display: grid;
    gap: var(--s12);
    max-width: 440px;
  }
</style>
