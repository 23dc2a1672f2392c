<script lang="ts">
  import { tick } from 'svelte'
  import { type PasswordStatus, passwordStatus } from '../api/password'
  import { recentDay } from '../words/format'
  import Section from '../settings/Section.svelte'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import PasswordForm from './PasswordForm.svelte'

  /** The account's password in the settings. */
  let { onchange }: { onchange: () => void } = $props()
  const s = w.accounts.password
  let status = $state.raw<PasswordStatus | undefined>()
  let action = $state<'set' | 'remove' | undefined>()
  let setButton = $state<HTMLElement | undefined>()

  passwordStatus().then((found) => (status = found), (e: unknown) => lake.report(e))

  async function close() {
    action = undefined
    await tick()
    setButton?.focus()
  }

  function finish(changed: PasswordStatus) {
    status = changed
    toasts.info(changed.changed ? s.saved : s.removed)
    onchange()
    void close()
  }
</script>

<Section title={s.title}>
  {#if status && action}
    <div class="form"><PasswordForm {status} removes={action === 'remove'} ondone={finish} oncancel={close} /></div>
  {:else if status}
    <div class="line" data-testid="password">
      <span>{status.changed ? s.signInAs(status.name) : s.none} <span class="dim">{status.changed ? s.changed(recentDay(status.changed)) : s.noneText}</span></span>
      <span class="links">
        <button class="link" bind:this={setButton} onclick={() => (action = 'set')}>{status.changed ? s.change : s.set}</button>
        {#if status.changed}<button class="link" onclick={() => (action = 'remove')}>{s.remove}</button>{/if}
      </span>
    </div>
  {/if}
</Section>

<style>
  .line {
    overflow-wrap: anywhere;
  }

  .links {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    justify-content: end;
    gap: var(--s4) var(--s16);
    max-width: 50%;
  }

  .form {
    padding-block: var(--s8);
  }

  @media (min-width: 701px) {
    .form {
      padding-inline: var(--s12);
    }
  }
</style>
