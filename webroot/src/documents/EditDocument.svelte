<script lang="ts">
  import { untrack } from 'svelte'
  import type { DocumentSummary } from '../api/documents'
  import type { Correction } from '../api/types'
  import EditDialog from '../edit/EditDialog.svelte'
  import { findDay } from '../logic/documents'
  import { w } from '../words'
  import { isoOf } from '../words/format'

  /** Edits the title and the date of a document. Only what the user changes becomes a correction. */
  let { file: given, onclose }: { file: DocumentSummary; onclose: () => void } = $props()

  const file = untrack(() => given)
  const day = findDay(file)
  const before = { title: file.title ?? '', date: day === undefined ? '' : isoOf(day) }
  const words = w.documents.edit
  let title = $state(before.title)
  let date = $state(before.date)

  // Emptying the date removes an edit, so it has no effect on a date that the document has by itself.
  const isRedated = $derived(date ? date !== before.date : file.timeFrom === 'edit')
  const corrections = $derived<Correction[]>([
    ...(title.trim() === before.title ? [] : [{ kind: 'name-document' as const, document: file.id, name: title.trim() }]),
    ...(isRedated ? [{ kind: 'date-document' as const, document: file.id, date }] : []),
  ])
</script>

<EditDialog title={words.open} hint={words.hint} {corrections} done={words.done} {onclose}>
  <label><span class="small dim">{words.title}</span><input class="input" maxlength="200" dir="auto" placeholder={file.name} bind:value={title} data-testid="document-title" /></label>
  <label><span class="small dim">{words.date}{file.timeFrom ? ` (${words.dateSources[file.timeFrom]})` : ''}</span><input class="input" type="date" min="1900-01-01" max="2100-12-31" bind:value={date} data-testid="document-date" /></label>
</EditDialog>
