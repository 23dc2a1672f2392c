<script lang="ts">
  import { ConversationPages } from '../chats/conversations.svelte'
  import { addressOf, aliasSourceName, linkEdit, ME, personId } from '../logic/people'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { saveCorrections } from '../state/corrections.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'

  /** Adds one of the user's own addresses, or their name in one source. */
  const s = w.people.own
  const chats = new ConversationPages(() => ({}), 1)
  const sources = $derived([...(chats.value?.services.map(({ service }) => service) ?? []), 'photos', 'calendar'])
  const draft = new FormDraft('own-alias', () => ({ text: '', source: '' }))
  const form = draft.values

  function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    const text = form.text.trim()
    if (form.source || addressOf(text)) void saveCorrections(draft, () => [linkEdit(ME, personId(form.source, text), true)], s.added, ({ status }) => (status === 400 ? s.invalid : undefined))
    else draft.error = s.invalid
  }
</script>

<form class="actions" {onsubmit}>
  <select class="input" aria-label={s.type} bind:value={form.source}>
    <option value="">{s.address}</option>
    {#each sources as value (value)}<option {value}>{s.nameIn(aliasSourceName(value))}</option>{/each}
  </select>
  <input class="input" required maxlength="180" autocomplete="off" autocapitalize="off" aria-label={form.source ? s.nameIn(aliasSourceName(form.source)) : s.address} aria-invalid={!!draft.error} bind:value={form.text} data-testid="own-alias" />
  <button class="button">{s.add}</button>
  <SaveStatus {draft} />
</form>

<style>
  .input {
    flex: 1 1 200px;
  }
</style>
