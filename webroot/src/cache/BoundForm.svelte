<script lang="ts">
  import { untrack } from 'svelte'
  import type { Region } from '../api/cache'
  import { mebibytes, parseMebibytes } from '../logic/cache'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { cache } from '../state/cache.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'

  /** The memory bound of a region. It is saved on Enter, or when the field is left. */
  let { region }: { region: Region } = $props()
  const id = $props.id()
  const toFields = (bytes: number) => ({ text: String(mebibytes(bytes)), bytes })
  const draft = new FormDraft(`cache-bound:${untrack(() => region.name)}`, () => toFields(region.boundBytes), { context: ['bytes'], read: ({ bytes }) => toFields(Number(bytes)) })

  function save(e: Event) {
    e.preventDefault()
    if (draft.isSaving || draft.leave()) return
    const bytes = parseMebibytes(draft.values.text)
    if (typeof bytes === 'string') draft.error = bytes
    else void draft.save(() => cache.setBound(region.name, bytes, draft.seen.bytes))
  }
</script>

<form onsubmit={save}>
  <label for={id}>{w.settings.cachePage.memoryBound}</label>
  <input
    {id} class="input num" type="text" inputmode="decimal" autocomplete="off" bind:value={draft.values.text} aria-invalid={!!draft.error} aria-describedby="{id}-status"
    onchange={(e) => draft.conflict ?? save(e)} onkeydown={(e) => e.key === 'Escape' && draft.discard()} data-testid="bytes"
  />
  <div id="{id}-status"><SaveStatus {draft} onreplace={() => draft.isSaving || draft.leave()} /></div>
</form>

<style>
  label {
    display: block;
    margin-bottom: var(--s4);
    color: var(--dim);
    font: var(--t13);
  }
</style>
