<script lang="ts">
  import { setDisplayName } from '../api/accounts'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  /** The name that the signed-in account has chosen for itself. */
  const s = w.accounts.displayName
  const hintId = $props.id()
  const draft = new FormDraft('display-name', () => ({ displayName: lake.session?.account.displayName ?? '' }))

  async function store(next: string, previous: string, offersUndo: boolean) {
    const { displayName } = await setDisplayName(next, previous)
    if (!lake.session) return
    const { id, name } = lake.session.account
    lake.session = { ...lake.session, account: { id, name, ...(displayName && { displayName }) } }
    const undo = () => void store(previous, displayName ?? '', false).catch((e: unknown) => lake.report(e))
    toasts.info(s.saved(displayName ?? name), offersUndo ? { label: w.undo, run: undo } : undefined)
  }

  function submit(e: SubmitEvent) {
    e.preventDefault()
    void draft.save(() => store(draft.values.displayName, draft.seen.displayName, true), ({ code = '' }) => w.accounts.errors[code])
  }
</script>

<Section title={s.title}>
  <form class="line" onsubmit={submit}>
    <input class="input" aria-label={s.title} placeholder={lake.session?.account.name} bind:value={draft.values.displayName} autocomplete="name" aria-invalid={!!draft.error} aria-describedby={hintId} data-testid="display-name" />
    <button class="button">{s.save}</button>
    <SaveStatus {draft} />
  </form>
  <p class="line small dim" id={hintId}>{s.about(lake.session?.account.name ?? '')}</p>
</Section>

<style>
  form {
    flex-wrap: wrap;
  }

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
