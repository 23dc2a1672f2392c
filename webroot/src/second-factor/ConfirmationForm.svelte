<script lang="ts">
  import type { Confirmation } from '../api/second-factor'
  import { w } from '../words'
  import CodeField from './CodeField.svelte'
  import { describeError } from './errors'

  interface Props {
    action: string
    /** Whether the code confirms a new secret, which has no recovery codes yet. */
    isSetup?: boolean
    onconfirm: (confirmation: Confirmation) => Promise<unknown>
    oncancel?: (() => void) | undefined
  }
  /** Asks for a code and the password before the second factor is changed. */
  let { action, isSetup = false, onconfirm, oncancel }: Props = $props()
  let code = $state('')
  let password = $state('')
  let error = $state('')
  let busy = false

  async function submit(e: SubmitEvent) {
    e.preventDefault()
    if (busy) return
    busy = true
    error = ''
    await onconfirm({ password, code }).catch((failure: unknown) => (error = describeError(failure)))
    busy = false
  }
</script>

<form method="post" onsubmit={submit}>
  <CodeField bind:value={code} offersRecovery={!isSetup} takesFocus={!isSetup} />
  <label>{w.accounts.password.currentOrToken}<input class="input" type="password" name="password" autocomplete="current-password" bind:value={password} required /></label>
  {#if error}<p class="wrong" role="alert" {@attach (message) => message.scrollIntoView({ block: 'nearest' })}>{error}</p>{/if}
  <p class="buttons">
    <button class="button primary">{action}</button>
    {#if oncancel}<button type="button" class="button" onclick={oncancel}>{w.cancel}</button>{/if}
  </p>
</form>

<style>
  form,
  label {
    display: grid;
    gap: var(--s8);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
    margin-top: var(--s8);
  }
</style>
