<script lang="ts" module>
  import { SvelteMap } from 'svelte/reactivity'

  /** Unsaved texts by anchor, so that a look at another page loses nothing. */
  const drafts = new SvelteMap<string, string>()
</script>

<script lang="ts">
  import NotebookPen from '@lucide/svelte/icons/notebook-pen'
  import { tick } from 'svelte'
  import * as api from '../api/edits'
  import { anchorOf, isOn } from '../logic/editing'
  import { count } from '../words/format'
  import NoteText from '../parts/NoteText.svelte'
  import { correct, deleteNote } from '../state/corrections.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  interface Props {
    anchor: api.NoteAnchor
    placeId?: string
    /** With it, an empty note is an open field. */
    prompt?: string
    onload?: (hasNote: boolean) => void
  }
  /** The note on a day, place or trip. There are several if places or trips with notes have become one. */
  let { anchor, placeId, prompt, onload }: Props = $props()

  const s = w.edit.note
  const LONGEST = 10_000
  let all = $state.raw<api.Note[] | undefined>()
  let busy = $state(false)
  let root: HTMLElement

  const load = (signal?: AbortSignal) => api.notes(signal).then((found) => (all = found), (e: unknown) => lake.report(e))
  $effect(() => {
    void lake.dataVersion
    const stop = new AbortController()
    void load(stop.signal)
    return () => stop.abort()
  })

  const slots = $derived.by(() => {
    const notes = (all ?? []).filter((note) => isOn(note, anchor, placeId))
    return (notes.length ? notes : [{ ...anchor, id: '', text: '' }]).map((note) => ({ id: note.id, anchor: anchorOf(note), key: JSON.stringify(anchorOf(note)), text: note.text }))
  })
  $effect(() => onload?.(slots.some((slot) => slot.text)))
  type Slot = (typeof slots)[number]

  async function edit(slot: Slot, draft: string | undefined) {
    if (draft === undefined) drafts.delete(slot.key)
    else drafts.set(slot.key, draft)
    await tick()
    root.querySelector<HTMLElement>('textarea, button')?.focus()
  }

  async function save(slot: Slot, text: string) {
    if (busy || text.length > LONGEST) return
    busy = true
    const note = { kind: 'set-note' as const, ...slot.anchor, text: text || slot.text }
    const isSaved = text === slot.text || (await (text ? correct([note], s.saved) : deleteNote(slot.id, note, s.deleted)))
    if (isSaved) await load()
    busy = false
    if (isSaved) await edit(slot, undefined)
  }

  function onkeydown(e: KeyboardEvent & { currentTarget: HTMLTextAreaElement }, slot: Slot) {
    if (e.key === 'Escape') void edit(slot, undefined)
    if (e.key === 'Enter' && (e.ctrlKey || e.metaKey)) e.currentTarget.form?.requestSubmit()
  }
</script>

<div class="notes" bind:this={root} data-testid="notes">
  {#each all ? slots : [] as slot (slot.key)}
    {const draft = $derived(drafts.get(slot.key) ?? (prompt && !slot.text ? '' : undefined))}
    {#if draft !== undefined}
      <form onsubmit={(e) => { e.preventDefault(); void save(slot, draft.trim()) }}>
        <textarea class="input" rows={prompt ? 3 : 4} aria-label={s.label} placeholder={prompt} aria-invalid={draft.length > LONGEST} value={draft} oninput={(e) => drafts.set(slot.key, e.currentTarget.value)} onkeydown={(e) => onkeydown(e, slot)}></textarea>
        <p class="wrong" role="alert">{draft.length > LONGEST ? s.tooLong(count(LONGEST)) : ''}</p>
        {#if drafts.has(slot.key)}
          <div class="actions"><button class="button primary" disabled={busy || draft.length > LONGEST}>{w.save}</button><button type="button" class="button plain" onclick={() => edit(slot, undefined)}>{w.cancel}</button></div>
        {/if}
      </form>
    {:else if slot.text}
      <div class="text" data-testid="note"><NoteText text={slot.text} /></div>
      <p class="links"><button class="link" onclick={() => edit(slot, slot.text)}>{s.edit}</button><button class="link" disabled={busy} onclick={() => save(slot, '')}>{s.delete}</button></p>
    {:else}
      <button class="button plain add" onclick={() => edit(slot, '')} data-testid="add-note"><NotebookPen size={18} strokeWidth={1.75} aria-hidden="true" />{s.add}</button>
    {/if}
  {/each}
</div>

<style>
  .notes {
    min-height: var(--control);
  }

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
