<script lang="ts">
  import { w } from '../words'

  interface Props {
    value: string
    /** Whether a recovery code can be given instead. It needs letters on a phone's keyboard. */
    offersRecovery?: boolean
    takesFocus?: boolean
  }
  /** The field for a code from the authenticator app. */
  let { value = $bindable(), offersRecovery = true, takesFocus = false }: Props = $props()
  const s = w.accounts.secondFactor
  let isRecovery = $state(false)
  let input = $state<HTMLElement>()

  $effect(() => void (takesFocus && input?.focus()))

  function switchKind() {
    isRecovery = !isRecovery
    value = ''
    input?.focus()
  }
</script>

<label>
  {isRecovery ? s.recoveryCode : s.code}
  <input class="input" name="code" autocomplete="one-time-code" inputmode={isRecovery ? 'text' : 'numeric'} autocapitalize="none" spellcheck="false" required bind:value bind:this={input} />
</label>
{#if offersRecovery}<p><button type="button" class="link" onclick={switchKind}>{isRecovery ? s.useApp : s.useRecovery}</button></p>{/if}

<style>
  label {
    display: grid;
    gap: var(--s8);
  }
</style>
