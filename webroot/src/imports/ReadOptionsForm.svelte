<script lang="ts">
  import type { ImportId, LedgerFile } from '../api/types'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { imports } from '../state/imports.svelte'
  import { w } from '../words'
  import OptionFields from './OptionFields.svelte'

  /** Reads one file of an import again with other read options, such as a time zone. */
  let { id, file }: { id: ImportId; file: LedgerFile } = $props()

  const formName = $derived(`read-options:${id}:${file.path}`)
  const draft = $derived(new FormDraft(formName, () => ({ changes: {} as Record<string, string> })))
  const changeOption = (name: string, value: string) => (draft.values.changes = { ...draft.values.changes, [name]: value })
  const values = $derived({ ...file.options, ...draft.values.changes })

  function submit(event: SubmitEvent) {
    event.preventDefault()
    void draft.save(() => imports.readAgain(id, false, [], { ...values, path: file.path }))
  }
</script>

<details data-testid="read-options">
  <summary>{w.add.options.change}</summary>
  <form onsubmit={submit}>
    <OptionFields {values} onchange={changeOption} />
    <button class="button" aria-busy={draft.isSaving}>{w.add.options.apply}</button>
    <SaveStatus {draft} />
  </form>
</details>

<style>
  summary {
    width: fit-content;
    list-style: none;
    color: var(--accent);
    font-weight: 560;
    cursor: pointer;
  }

  form {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--s8);
    padding: var(--s8) 0;
  }
</style>
