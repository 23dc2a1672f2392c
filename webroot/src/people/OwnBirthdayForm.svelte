<script lang="ts">
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { saveCorrections } from '../state/corrections.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'

  /** Sets the user's own birthday. One from a card may have no year, which a date field cannot show. */
  let { birthday = '' }: { birthday: string | undefined } = $props()

  const s = w.people.birthday
  const draft = new FormDraft('own-birthday', () => ({ birthday }))
  const date = $derived(draft.values.birthday.startsWith('--') ? '' : draft.values.birthday)

  function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    void saveCorrections(draft, () => [{ kind: 'set-birthday', birthday: date, seen: { ...draft.seen } }], date ? s.saved : s.removed, ({ status }) => (status === 400 ? s.invalid : undefined))
  }
</script>

<section>
  <h2 id="own-birthday">{s.title}</h2>
  <p class="dim">{s.text}</p>
  <form class="actions" {onsubmit}>
    <input class="input" type="date" min="1800-01-01" max="9999-12-31" autocomplete="bday" aria-labelledby="own-birthday" aria-invalid={!!draft.error} bind:value={() => date, (typed) => (draft.values.birthday = typed)} data-testid="own-birthday" />
    <button class="button" disabled={date === draft.seen.birthday}>{s.save}</button>
    <SaveStatus {draft} />
  </form>
</section>

<style>
  form {
    margin-top: var(--s8);
  }
</style>
