<script lang="ts">
  import NotebookPen from '@lucide/svelte/icons/notebook-pen'
  import { tick, untrack } from 'svelte'
  import type { NoteAnchor } from '../api/edits'
  import NoteText from '../parts/NoteText.svelte'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { deleteNote, storeCorrections } from '../state/corrections.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'
  import { count } from '../words/format'

  interface Props {
    /** Without a text, there is no note yet. */
    note: { id: string; anchor: NoteAnchor; text: string }
    draftName: string
    prompt: string | undefined
    /** Loads the note again. */
    onsaved: () => Promise<unknown>
    ondraft: ((isChanged: boolean) => void) | undefined
  }
  /** One note, and the form that edits it. */
  let { note, draftName, prompt, onsaved, ondraft }: Props = $props()

  const s = w.edit.note
  const LONGEST = 10_000
  const name = $derived(draftName)
  const draft = $derived(new FormDraft(name, () => ({ text: note.text })))
  const isChanged = $derived(draft.isChanged)
  const isTooLong = $derived(draft.values.text.length > LONGEST)
  let root: HTMLElement | undefined

  $effect(() => {
    const is = isChanged
    untrack(() => ondraft?.(is))
  })

  async function focus() {
    await tick()
    root?.querySelector<HTMLElement>('textarea, button')?.focus()
  }

  function changeForm(change: () => void) {
    change()
    void focus()
  }

  async function save() {
    if (isTooLong) return
    const [edited, { id, anchor }] = [draft, note]
    const isDone = await edited.save(async (key) => {
      const [text, seen] = [edited.values.text.trim(), edited.seen.text]
      if (text) await storeCorrections(edited.isChanged ? [{ kind: 'set-note', ...anchor, text, seen: { text: seen } }] : [], s.saved, key)
      else if (seen) await deleteNote(id, { kind: 'set-note', ...anchor, text: seen }, s.deleted)
      await onsaved()
    })
    if (isDone) await focus()
  }

  function remove() {
    draft.values.text = ''
    void save()
  }

  function onkeydown(e: KeyboardEvent & { currentTarget: HTMLTextAreaElement }) {
    if (e.key === 'Escape') changeForm(() => draft.leave())
    if (e.key === 'Enter' && (e.ctrlKey || e.metaKey)) e.currentTarget.form?.requestSubmit()
  }
</script>

<div bind:this={root}>
  {#if draft.isOpen || (prompt && !note.text)}
    <form onsubmit={(e) => { e.preventDefault(); void save() }}>
      <textarea class="input" rows={prompt ? 3 : 4} aria-label={s.label} placeholder={prompt} aria-invalid={isTooLong} bind:value={draft.values.text} {onkeydown}></textarea>
      <p class="wrong" role="alert">{isTooLong ? s.tooLong(count(LONGEST)) : ''}</p>
      <SaveStatus {draft} combines="text" />
      {#if draft.isOpen}
        <div class="actions"><button class="button primary" aria-busy={draft.isSaving} disabled={isTooLong}>{w.save}</button><button type="button" class="button plain" onclick={() => changeForm(() => draft.discard())}>{w.cancel}</button></div>
      {/if}
    </form>
  {:else if note.text}
    <div class="text" data-testid="note"><NoteText text={note.text} /></div>
    <p class="links"><button class="link" onclick={() => changeForm(() => draft.open())}>{s.edit}</button><button class="link" onclick={remove}>{s.delete}</button></p>
  {:else}
    <button class="button plain add" onclick={() => changeForm(() => draft.open())} data-testid="add-note"><NotebookPen size={18} strokeWidth={1.75} aria-hidden="true" />{s.add}</button>
  {/if}
</div>

<style>
  .text,
  form {
    margin-top: var(--s12);
  }

  .text {
    padding-inline-start: var(--s12);
    border-inline-start: 2px solid var(--edge);
  }

  .links {
    display: flex;
    gap: var(--s16);
    margin: var(--s8) 0 var(--s16);
  }

  .add {
    margin-inline-start: calc(-1 * var(--s12));
  }

  textarea {
    display: block;
    height: auto;
    padding-block: var(--s8);
    font: inherit;
    resize: vertical;
  }

  textarea::placeholder {
    color: var(--dim);
    opacity: 1;
  }

  .actions {
    margin: var(--s8) 0 var(--s16);
  }
</style>
