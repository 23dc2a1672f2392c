<script lang="ts" module>
  /** Runs a request that may need the password or the access token. */
  export type Guard = <T>(request: (current?: string) => Promise<T>) => Promise<T>
</script>

<script lang="ts">
  import { ApiError } from '../api/http'
  import { describePasswordError } from '../password/errors'
  import { w } from '../words'
  import { Cancelled } from './attempt.svelte'

  /** Asks for the password when the server wants it, and keeps it while the page is open. */
  const s = w.accounts.password
  const id = $props.id()
  let dialog: HTMLDialogElement
  let typed = $state('')
  let error = $state('')
  let current: string | undefined

  function ask(): Promise<string> {
    dialog.returnValue = ''
    dialog.showModal()
    return new Promise((resolve, reject) => {
      dialog.onclose = () => {
        if (dialog.returnValue) resolve(typed)
        else reject(new Cancelled())
        typed = ''
      }
    })
  }

  export const guard: Guard = async (request) => {
    for (;;) {
      try {
        return await request(current)
      } catch (e) {
        if (!(e instanceof ApiError) || !['sign-in-stale', 'password-wrong'].includes(e.code ?? '')) throw e
        error = e.code === 'password-wrong' ? describePasswordError(e) : ''
      }
      current = undefined
      current = await ask()
    }
  }
</script>

<dialog bind:this={dialog} aria-labelledby={id}>
  <form method="dialog">
    <h2 {id}>{w.settings.backup.identity}</h2>
    <label>{s.currentOrToken}<input class="input" type="password" autocomplete="current-password" bind:value={typed} required data-testid="backup-password" /></label>
    <p class="small dim">{s.withoutCurrent}</p>
    {#if error}<p class="wrong" role="alert">{error}</p>{/if}
    <p class="actions">
      <button type="button" class="button" onclick={() => dialog.close()}>{w.cancel}</button>
      <button class="button primary" value="confirm">{w.settings.backup.proceed}</button>
    </p>
  </form>
</dialog>

<style>
  dialog {
    width: min(440px, calc(100vw - 24px));
  }

  form,
  label {
    display: grid;
    gap: var(--s8);
  }

  .actions {
    justify-content: flex-end;
  }
</style>
