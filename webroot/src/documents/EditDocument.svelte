<script lang="ts">
  import { untrack } from 'svelte'
  import type { DocumentSummary } from '../api/documents'
  import type { Correction } from '../api/types'
  import EditDialog from '../edit/EditDialog.svelte'
  import { findDay } from '../logic/documents'
  import { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'
  import { isoOf } from '../words/format'

  /** Edits the title and the date of a document. Only what the user changes becomes a correction. */
  let { file: given, onclose }: { file: DocumentSummary; onclose: () => void } = $props()

  const file = untrack(() => given)
  const day = findDay(file)
  const words = w.documents.edit
  const draft = new FormDraft(`document:${file.id}`, () => ({ name: file.title ?? '', date: day === undefined ? '' : isoOf(day) }))
  const { values: form, seen } = draft

  // Emptying the date removes an edit, so it has no effect on a date that the document has by itself.
  const isRedated = $derived(draft.hasChanged('date') && (!!form.date || file.timeFrom === 'edit'))
  const corrections = $derived<Correction[]>([
    ...(draft.hasChanged('name') ? [{ kind: 'name-document' as const, document: file.id, name: form.name.trim(), seen: { name: seen.name } }] : []),
    ...(isRedated ? [{ kind: 'date-document' as const, document: file.id, date: form.date, seen: { date: seen.date } }] : []),
  ])
</script>

<EditDialog title={words.open} hint={words.hint} {draft} {corrections} done={words.done} {onclose}>
  <label><span class="small dim">{words.title}</span><input class="input" maxlength="200" dir="auto" placeholder={file.name} bind:value={form.name} data-testid="document-title" /></label>
  <label><span class="small dim">{words.date}{file.timeFrom ? ` (${words.dateSources[file.timeFrom]})` : ''}</span><input class="input" type="date" min="1900-01-01" max="2100-12-31" bind:value={form.date} data-testid="document-date" /></label>
</EditDialog>
