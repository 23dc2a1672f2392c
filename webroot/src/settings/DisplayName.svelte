<script lang="ts">
  import { setDisplayName } from '../api/accounts'
  import { ApiError, errorText } from '../api/http'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  /** The name that the signed-in account has chosen for itself. */
  const s = w.accounts.displayName
  const hintId = $props.id()
  const saved = $derived(lake.session?.account.displayName ?? '')
  let typed = $derived(saved)
  let problem = $state('')

  async function save(next: string, previous?: string) {
    problem = ''
    try {
      const { displayName } = await setDisplayName(next)
      if (!lake.session) return
      const { id, name } = lake.session.account
      lake.session = { ...lake.session, account: { id, name, ...(displayName && { displayName }) } }
      toasts.info(s.saved(displayName ?? name), previous === undefined ? undefined : { label: w.undo, run: () => void save(previous) })
    } catch (e) {
      problem = (e instanceof ApiError && w.accounts.errors[e.code ?? '']) || errorText(e)
    }
  }

  function submit(e: SubmitEvent) {
    e.preventDefault()
    void save(typed, saved)
  }
</script>

<Section title={s.title}>
  <form class="line" onsubmit={submit}>
    <input class="input" aria-label={s.title} placeholder={lake.session?.account.name} bind:value={typed} autocomplete="name" aria-invalid={!!problem} aria-describedby={hintId} data-testid="display-name" />
    <button class="button">{s.save}</button>
  </form>
  {#if problem}<p class="line wrong" role="alert">{problem}</p>{/if}
  <p class="line small dim" id={hintId}>{s.about(lake.session?.account.name ?? '')}</p>
</Section>

<style>
  input {
    flex: 1;
    min-width: 0;
    margin: var(--s8) 0;
  }

  @media (min-width: 701px) {
    p {
      padding: 0 var(--s12);
    }
  }
</style>
