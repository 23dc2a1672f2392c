<script lang="ts">
  import { duration } from '../words/format'
  import { w } from '../words'
  import { asVisitError, type VisitorClient } from './client'

  /** `ondone`: the link is unlocked, or it has ended meanwhile. */
  let { client, ondone }: { client: VisitorClient; ondone: () => Promise<void> } = $props()

  const s = w.shared.password
  let password = $state('')
  let error = $state('')
  let isBusy = $state(false)
  let input: HTMLInputElement

  async function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    if (isBusy) return
    ;[isBusy, error] = [true, '']
    try {
      await client.unlock(password)
      await ondone()
    } catch (thrown) {
      const { problem, retryAfter } = asVisitError(thrown)
      if (problem === 'unknown' || problem === 'expired') return await ondone()
      error = problem === 'wrong-password' ? s.wrong : problem === 'limited' ? s.wait(duration(retryAfter || 60)) : w.noAnswer
      input.select()
    } finally {
      isBusy = false
    }
  }

  $effect(() => input.focus())
</script>

<h1>{s.title}</h1>
<p class="dim">{s.text}</p>
<form {onsubmit}>
  <label for="share-password">{s.label}</label>
  <input id="share-password" class="input" type="password" autocomplete="off" required maxlength="200" aria-invalid={error === s.wrong} aria-describedby="share-password-error" bind:value={password} bind:this={input} />
  <p id="share-password-error" class="wrong" role="alert">{error}</p>
  <button class="button primary" aria-busy={isBusy}>{isBusy ? w.shared.loading : s.open}</button>
</form>

<style>
  form {
    display: grid;
    gap: var(--s8);
  }
</style>
