<script lang="ts">
  import { ApiError } from '../api/http'
  import { type PasswordStatus, removePassword, setPassword } from '../api/password'
  import { w } from '../words'
  import { describePasswordError } from './errors'

  interface Props {
    status: PasswordStatus
    /** Whether the form removes the password instead of setting one. */
    removes?: boolean
    ondone: (status: PasswordStatus) => void
    oncancel?: () => void
    /** Reports whether leaving the form would lose a password. */
    ontyped?: (hasText: boolean) => void
  }
  /** Sets, changes or removes a password. It shows the name, because password managers store the two together. */
  let { status, removes = false, ondone, oncancel, ontyped }: Props = $props()
  const s = w.accounts.password
  const id = $props.id()
  let current = $state('')
  let password = $state('')
  let repeated = $state('')
  let error = $state('')
  let busy = $state(false)
  /** Whether the sign-in has become too old to count as confirmation while the form was open. */
  let isStale = $state(false)
  const needsCurrent = $derived(status.currentNeeded || isStale)

  $effect(() => ontyped?.(!!(password || repeated)))

  async function submit(e: SubmitEvent) {
    e.preventDefault()
    error = removes || password === repeated ? '' : s.different
    if (busy || error) return
    busy = true
    try {
      const confirmation = needsCurrent ? current : undefined
      ondone(await (removes ? removePassword(confirmation) : setPassword(password, confirmation)))
    } catch (failure) {
      isStale ||= failure instanceof ApiError && failure.code === 'sign-in-stale'
      error = describePasswordError(failure)
    }
    busy = false
  }
</script>

<form method="post" onsubmit={submit} data-testid="password-form" {@attach (form) => form.querySelector<HTMLElement>('[type=password], button')?.focus()}>
  <label>{w.accounts.name}<input class="input" name="username" autocomplete="username" value={status.name} readonly /></label>
  {#if needsCurrent}
    <label>{status.changed ? s.currentOrToken : w.settings.signIn.token}<input class="input" type="password" name="current" autocomplete="current-password" bind:value={current} required /></label>
    <p class="small dim">{s.withoutCurrent}</p>
  {/if}
  {#if !removes}
    <label>{s.next}<input class="input" type="password" name="password" autocomplete="new-password" minlength="12" bind:value={password} required aria-describedby="{id}-rules" /></label>
    <p class="small dim" id="{id}-rules">{s.rules}</p>
    <label>{s.repeat}<input class="input" type="password" name="repeated" autocomplete="new-password" bind:value={repeated} required /></label>
  {/if}
  {#if status.changed}<p class="small dim">{removes ? s.removeText : s.changeText}</p>{/if}
  {#if error}<p class="wrong" role="alert">{error}</p>{/if}
  <p class="buttons">
    <button class="button primary">{removes ? s.remove : s.save}</button>
    {#if oncancel}<button type="button" class="button" onclick={oncancel}>{w.cancel}</button>{/if}
  </p>
</form>

<style>
  form,
  label {
    display: grid;
    gap: var(--s8);
  }

  form {
    max-width: 400px;
  }

  [readonly] {
    border-color: var(--line);
    background: none;
  }

  .buttons {
    display: flex;
    gap: var(--s8);
    margin-top: var(--s8);
  }
</style>
