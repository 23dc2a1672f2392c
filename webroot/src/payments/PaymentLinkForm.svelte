<script lang="ts">
  import { untrack } from 'svelte'
  import type { PaymentLinks } from '../api/spending'
  import type { Correction } from '../api/types'
  import { findLinkField, type LinkChoice, type LinkField, listPlaceChoices, listReceiptChoices, listRoleChoices, pickLink } from '../logic/spending'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { saveCorrections } from '../state/corrections.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'

  interface Props {
    id: string
    isCredit: boolean
    links: PaymentLinks
    /** The corrections of this payment's links, the latest first. */
    edits: Correction[]
    onclose: () => void
  }
  /** Corrects the links of a payment. Its lists stay as they are while the lake changes. */
  let props: Props = $props()
  const { id, isCredit, links, edits } = untrack(() => ({ ...props }))
  const s = w.payments.links

  const choices: Record<LinkField, LinkChoice[]> = { role: listRoleChoices(id, links, isCredit), place: listPlaceChoices(id, links), receipt: listReceiptChoices(id, links) }
  const fields = (['role', 'place', 'receipt'] as const).filter((field) => choices[field].length > 1)
  const findLatest = (field: LinkField) => pickLink(edits.find((edit) => findLinkField(edit) === field))
  const latest = { role: findLatest('role'), place: findLatest('place'), receipt: findLatest('receipt') }
  /** A field holds the corrections of its choice as JSON. */
  const draft = new FormDraft(`payment:${id}`, () => ({ role: '[]', place: '[]', receipt: '[]', latest }), {
    context: ['latest'],
    read: (current): object => ({ latest: { ...form.latest, [findLinkField(current)]: current } }),
  })
  const form: Record<LinkField, string> & { latest: typeof latest } = draft.values

  const encode = (value: unknown) => JSON.stringify(value)
  const listCorrections = () => fields.flatMap((field) => (JSON.parse(form[field]) as Correction[]).map((edit) => ({ ...edit, seen: form.latest[field] })))

  function describe(values: typeof form, isSaved: boolean): string {
    const isShown = (field: LinkField) => (choice: LinkChoice) =>
      isSaved ? choice.corrections.some((edit) => encode(pickLink(edit)) === encode(pickLink(values.latest[field]))) : encode(choice.corrections) === values[field]
    const nameChoice = (field: LinkField) => choices[field].find(isShown(field))?.label ?? (encode(values.latest[field]) === encode(latest[field]) ? choices[field][0]?.label : w.drafts.otherLink)
    return fields.filter((field) => draft.hasChanged(field)).map((field) => `${s[field]}: ${nameChoice(field)}`).join('\n')
  }

  async function save(e: SubmitEvent) {
    e.preventDefault()
    if (await saveCorrections(draft, listCorrections, s.saved)) props.onclose()
  }

  function cancel() {
    draft.discard()
    props.onclose()
  }
</script>

<form onsubmit={save}>
  {#each fields as field, index (field)}
    <label>
      {s[field]}
      <select class="input" bind:value={form[field]} {@attach (element) => void (index || element.focus())}>
        {#each choices[field] as { label, corrections }, i (i)}<option value={encode(corrections)}>{label}</option>{/each}
      </select>
    </label>
  {/each}
  <SaveStatus {draft} {describe} />
  <div class="actions"><button class="button primary" aria-busy={draft.isSaving}>{w.save}</button><button type="button" class="button plain" onclick={cancel}>{w.cancel}</button></div>
</form>

<style>
  form {
    border-top: 1px solid var(--line);
  }

  label {
    display: grid;
    gap: var(--s4);
    margin-top: var(--s8);
  }

  select {
    width: 100%;
    min-width: 0;
  }
</style>
