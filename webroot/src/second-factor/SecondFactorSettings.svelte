<script lang="ts">
  import { tick } from 'svelte'
  import { type Confirmation, readSecondFactor, renewRecoveryCodes, type SecondFactor, turnOff } from '../api/second-factor'
  import Section from '../settings/Section.svelte'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { recentDay } from '../words/format'
  import ConfirmationForm from './ConfirmationForm.svelte'
  import RecoveryCodes from './RecoveryCodes.svelte'
  import Setup from './Setup.svelte'

  /** The account's second factor in the settings. `onchange` is called when other browsers may have been signed out. */
  let { onchange }: { onchange: () => void } = $props()
  const s = w.accounts.secondFactor
  const FEW_CODES = 3
  let status = $state.raw<SecondFactor | undefined>()
  let step = $state<'setup' | 'renew' | 'off' | undefined>()
  let codes = $state.raw<string[] | undefined>()
  let links = $state<HTMLElement>()
  const isRequired = $derived(!!status?.requiredForMembers && !lake.isOwner)

  const load = () => readSecondFactor().then((found) => (status = found), (e: unknown) => lake.report(e))
  void load()

  async function close() {
    await load()
    step = codes = undefined
    await tick()
    links?.querySelector('button')?.focus()
  }

  function showCodes(created: string[]) {
    codes = created
    onchange()
  }

  async function confirmOff(confirmation: Confirmation) {
    await turnOff(confirmation)
    toasts.info(s.turnedOff)
    await close()
  }
</script>

<Section title={s.title}>
  {#if step}
    <div class="step">
      {#if codes}<RecoveryCodes {codes} ondone={close} />
      {:else if step === 'setup'}<Setup ondone={showCodes} oncancel={close} />
      {:else if step === 'renew'}
        <p>{s.renewText}</p>
        <ConfirmationForm action={s.renew} onconfirm={(confirmation) => renewRecoveryCodes(confirmation).then(showCodes)} oncancel={close} />
      {:else}
        <p>{isRequired ? s.turnOffRequired : s.turnOffText}</p>
        <ConfirmationForm action={s.turnOff} onconfirm={confirmOff} oncancel={close} />
      {/if}
    </div>
  {:else if status}
    <div class="line" data-testid="second-factor">
      {#if status.enabled}<span>{s.on(recentDay(status.enabled))}<br /><span class={status.recoveryCodesLeft > FEW_CODES ? 'dim' : 'wrong'}>{s.left(status.recoveryCodesLeft)}</span></span>
      {:else}<span>{s.off}<br /><span class="dim">{s.offText}</span></span>{/if}
      <span class="links" bind:this={links}>
        <button class="link" onclick={() => (step = status?.enabled ? 'renew' : 'setup')}>{status.enabled ? s.renew : s.setUp}</button>
        {#if status.enabled}<button class="link" onclick={() => (step = 'off')}>{s.turnOff}</button>{/if}
      </span>
    </div>
    {#if status.keyMissing}<p class="line wrong">{s.keyMissing}</p>{/if}
  {/if}
</Section>

<style>
  .line {
    flex-wrap: wrap;
  }

  .links {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s16);
  }

  .step {
    display: grid;
    gap: var(--s12);
    max-width: 440px;
    padding-block: var(--s8);
  }

  @media (min-width: 701px) {
    .step {
      padding-inline: var(--s12);
    }
  }
</style>
