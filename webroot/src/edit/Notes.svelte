<script lang="ts">
  import * as api from '../api/edits'
  import { anchorOf, isOn } from '../logic/editing'
  import { lake } from '../state/lake.svelte'
  import Note from './Note.svelte'

  interface Props {
    anchor: api.NoteAnchor
    placeId?: string
    /** Identifies the subject for drafts. Unlike its anchor, it stays the same while a trip grows or a place moves. */
    subject: string
    /** With it, an empty note is an open field. */
    prompt?: string
    onload?: (hasNote: boolean) => void
    ondraft?: (isChanged: boolean) => void
  }
  /** The note on a day, place or trip. There are several if places or trips with notes have become one. */
  let { anchor, placeId, subject, prompt, onload, ondraft }: Props = $props()

  let all = $state.raw<api.Note[] | undefined>()

  const load = (signal?: AbortSignal) => api.notes(signal).then((found) => (all = found), (e: unknown) => lake.report(e))
  $effect(() => {
    void lake.dataVersion
    const stop = new AbortController()
    void load(stop.signal)
    return () => stop.abort()
  })

  const shown = $derived.by(() => {
    const notes = (all ?? []).filter((note) => isOn(note, anchor, placeId))
    return (notes.length ? notes : [{ ...anchor, id: '', text: '' }]).map((note) => ({ id: note.id, anchor: anchorOf(note), key: notes.length > 1 ? JSON.stringify(anchorOf(note)) : '', text: note.text }))
  })
  $effect(() => onload?.(shown.some((note) => note.text)))
</script>

<div class="notes" data-testid="notes">
  {#each all ? shown : [] as note (note.key)}
    <Note {note} draftName="note:{anchor.subject}:{subject}{note.key}" {prompt} onsaved={load} {ondraft} />
  {/each}
</div>

<style>
  .notes {
    min-height: var(--control);
  }
</style>
