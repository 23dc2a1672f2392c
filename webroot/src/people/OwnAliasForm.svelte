<script lang="ts">
  import { ConversationPages } from '../chats/conversations.svelte'
  import { addressOf, aliasSourceName, linkEdit, ME, personId } from '../logic/people'
  import { correct } from '../state/corrections.svelte'
  import { w } from '../words'

  /** Adds one of the user's own addresses, or their name in one source. */
  const s = w.people.own
  const chats = new ConversationPages(() => ({}), 1)
  const sources = $derived([...(chats.value?.services.map(({ service }) => service) ?? []), 'photos', 'calendar'])
  let text = $state('')
  let source = $state('')
  let error = $state('')

  async function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    error = source || addressOf(text.trim()) ? '' : s.invalid
    if (!error && (await correct([linkEdit(ME, personId(source, text.trim()), true)], s.added, () => (error = s.invalid)))) text = ''
  }
</script>

<form class="actions" {onsubmit}>
  <select class="input" aria-label={s.type} bind:value={source}>
    <option value="">{s.address}</option>
    {#each sources as value (value)}<option {value}>{s.nameIn(aliasSourceName(value))}</option>{/each}
  </select>
  <input class="input" required maxlength="180" autocomplete="off" autocapitalize="off" aria-label={source ? s.nameIn(aliasSourceName(source)) : s.address} aria-invalid={!!error} bind:value={text} data-testid="own-alias" />
  <button class="button">{s.add}</button>
</form>
<p class="wrong" role="alert">{error}</p>

<style>
  .input {
    flex: 1 1 200px;
  }
</style>
