<script lang="ts">
  import { errorText } from '../api/http'
  import { previewStatement, type StatementPreview } from '../api/statements'
  import type { ImportId } from '../api/types'
  import { assignRole, formatColumns, isComplete, listRoles, type StatementColumn } from '../logic/columns'
  import { noteLanguage, noteText } from '../logic/ledger'
  import { describeAmount } from '../logic/payments'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { imports } from '../state/imports.svelte'
  import { w } from '../words'
  import { date } from '../words/format'
  import OptionFields from './OptionFields.svelte'

  /** Asks what the columns of a table mean, shows its first payments, and reads it again. `options`: those that it has now. */
  let { id, path, options }: { id: ImportId; path: string; options: Record<string, string> } = $props()

  const uid = $props.id()
  const words = w.importFindings.statement
  const formName = $derived(`statement:${id}:${path}`)
  const draft = $derived(new FormDraft(formName, () => ({ changes: {} as Record<string, string> })))
  const changeOption = (name: string, value: string) => (draft.values.changes = { ...draft.values.changes, [name]: value })
  const values = $derived({ ...options, ...draft.values.changes })
  let columns = $state<StatementColumn[]>([])
  let preview = $state<StatementPreview>()
  let problem = $state('')

  $effect(() => {
    const abort = new AbortController()
    previewStatement(id, path, values, abort.signal).then(
      (result) => {
        preview = result
        columns = result.columns
        problem = ''
      },
      (e: unknown) => {
        if (abort.signal.aborted) return
        preview = undefined
        problem = errorText(e)
      },
    )
    return () => { abort.abort() }
  })

  function chooseRole(name: string, role: string) {
    const known = [...listRoles(values['columns'] ?? ''), ...(preview?.columns ?? []).flatMap((column) => column.role ?? [])]
    columns = assignRole(columns, name, role || null)
    if (isComplete(columns)) changeOption('columns', formatColumns(columns, known))
  }

  function submit(event: SubmitEvent) {
    event.preventDefault()
    void draft.save(() => imports.readAgain(id, false, [], { ...values, path }))
  }
</script>

<form onsubmit={submit} data-testid="statement-mapping">
  {#if columns.length}
    <p class="dim">{words.explain}</p>
    <div class="fields">
      {#each columns as column, index (column.name)}
        <div>
          <label for="{uid}-{index}">{column.name}</label>
          <select id="{uid}-{index}" class="field" value={column.role ?? ''} onchange={(event) => { chooseRole(column.name, event.currentTarget.value) }}>
            <option value="">{words.unused}</option>
            {#each Object.entries(words.roles) as [role, label] (role)}<option value={role}>{label}</option>{/each}
          </select>
        </div>
      {/each}
    </div>
    <div class="fields options"><OptionFields {values} onchange={changeOption} /></div>
  {/if}
  {#if problem}
    <p class="problem" role="alert">{problem}</p>
  {:else if preview && !isComplete(columns)}
    <p class="problem" role="alert">{words.incomplete}</p>
  {:else if preview}
    <p>{words.preview}</p>
    <ul class="rows">
      {#each preview.rows as row, index (index)}
        <li>
          <span class="dim num">{date(row.bookedOn)}</span>
          <span>{row.counterparty}</span>
          <span class="num">{describeAmount(row)}</span>
          {#if row.purpose}<span class="dim purpose">{row.purpose}</span>{/if}
        </li>
      {/each}
    </ul>
    <div aria-live="polite">
      <p>{words.result(preview.payments, preview.rejected)}</p>
      {#each preview.notes as note (note)}<p class="dim" lang={noteLanguage(note)}>{noteText(note)}</p>{/each}
    </div>
    <button class="button" aria-busy={draft.isSaving} disabled={!preview.payments}>{words.confirm}</button>
  {/if}
  <SaveStatus {draft} />
</form>

<style>
  form {
    display: grid;
    gap: var(--s12);
    padding-block: var(--s8);
    text-align: start;
  }

  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(150px, 45%), 1fr));
    align-items: end;
    gap: var(--s8);
  }

  .options {
    padding-top: var(--s12);
    border-top: 1px solid var(--line);
  }

  label {
    color: var(--dim);
    font: var(--t13);
  }

  select {
    width: 100%;
  }

  li {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr) max-content;
    gap: 0 var(--s12);
    padding-block: var(--s8);
  }

  .purpose {
    grid-column: 2 / -1;
    font: var(--t13);
  }

  button {
    justify-self: start;
  }

  .problem {
    color: var(--bad);
  }
</style>
