<script lang="ts">
  import { untrack } from 'svelte'
  import * as api from '../api/devices'
  import { ApiError, errorText } from '../api/http'
  import { reasonOf } from '../logic/live'
  import { choicesOf, fieldName, recordText } from '../logic/mapping'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import Trouble from './Trouble.svelte'

  /** Explains the messages of a webhook by an example: the lake guesses the fields, and shows what it would read. */
  let { id, saved, onsave }: { id: string; saved: api.Mapping; onsave: (mapping: api.Mapping, seen: api.Mapping) => Promise<unknown> } = $props()
  const s = w.live.mapping
  const TYPING_PAUSE = 200
  const FEW = 4
  const WITHOUT: Record<string, string> = { time: s.onArrival, records: s.single }
  /** `chosen` is undefined as long as the guess of the lake holds. A real message can contain a key, so it is not stored. */
  const draft = new FormDraft(`device-mapping:${untrack(() => id)}`, () => ({ example: '', chosen: undefined as api.Mapping | undefined, mapping: saved }), { context: ['mapping'], isSecret: (field) => field === 'example' })
  const form = draft.values
  const { example, chosen } = $derived(form)
  let asked = $state(['lat', 'lon', 'time'])
  let preview = $state.raw<api.Preview | undefined>()
  let wrong = $state('')

  const mapping = $derived(chosen ?? preview?.mapping ?? {})
  const known = $derived(Object.keys({ ...s.fields, ...mapping }))
  const shown = $derived(known.filter((field) => asked.includes(field) || field in mapping))

  $effect(() => {
    const [text, wish] = [example.trim(), chosen]
    let isLatest = true
    const show = (found: api.Preview | undefined, why = '') => isLatest && ([preview, wrong] = [found, why])
    const ask = () => api.preview(text, wish).then(show, (e: unknown) => show(undefined, e instanceof ApiError && e.status === 400 ? s.unreadable : errorText(e)))
    const timer = setTimeout(() => (text ? ask() : show(undefined)), TYPING_PAUSE)
    return () => {
      isLatest = false
      clearTimeout(timer)
    }
  })

  function choose(field: string, pointer: string) {
    asked.push(field)
    form.chosen = Object.fromEntries(Object.entries({ ...mapping, [field]: pointer }).filter(([, to]) => to))
  }

  async function save(e: SubmitEvent) {
    e.preventDefault()
    if (await draft.save(() => onsave(mapping, form.mapping))) toasts.info(s.saved)
  }

  const describe = (values: typeof form, isSaved: boolean) => Object.entries(isSaved ? values.mapping : mapping).map(([field, pointer]) => `${fieldName(field)}: ${pointer}`).join('\n')
</script>

<form onsubmit={save} data-testid="mapping">
  {#if !preview && Object.keys(saved).length}
    <ul class="fields">{#each Object.entries(saved) as [field, pointer] (field)}<li>{fieldName(field)} <span class="dim">{pointer}</span></li>{/each}</ul>
  {/if}
  <label>{s.example}<textarea class="input" rows="4" spellcheck="false" bind:value={form.example} aria-invalid={!!wrong}></textarea></label>
  <p class="wrong" role="alert">{wrong}</p>
  {#if preview}
    <div class="fields">
      {#each shown as field (field)}
        <label>
          <span class="small dim">{fieldName(field)}</span>
          <select class="input" value={mapping[field] ?? ''} onchange={(e) => choose(field, e.currentTarget.value)}>
            <option value="">{WITHOUT[field] ?? s.nothing}</option>
            {#each choicesOf(field, preview.fields, mapping[field]) as [pointer, text] (pointer)}<option value={pointer}>{text}</option>{/each}
          </select>
        </label>
      {/each}
      <select class="input" aria-label={s.another} onchange={(e) => asked.push(e.currentTarget.value)}>
        <option value="">{s.another}</option>
        {#each known.filter((field) => !shown.includes(field)) as field (field)}<option value={field}>{fieldName(field)}</option>{/each}
      </select>
    </div>
    <div role="status">
      {#if preview.records.length}<b>{s.reads}</b>{/if}
      {#each preview.records.slice(0, FEW) as record, i (i)}<p class="num">{recordText(record)}</p>{/each}
      {#each preview.rejects.slice(0, FEW) as { reason }, i (i)}<Trouble>{reasonOf(reason)[0]}</Trouble>{/each}
    </div>
    <p><button class="button primary" disabled={!preview.records.length}>{s.save}</button></p>
  {/if}
  <SaveStatus {draft} {describe} />
</form>

<style>
  form {
    display: grid;
    gap: var(--s12);
    padding: var(--s12);
  }

  label {
    display: grid;
    gap: var(--s4);
  }

  textarea {
    height: auto;
    padding-block: var(--s8);
    resize: vertical;
  }

  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(240px, 1fr));
    align-items: end;
    gap: var(--s8) var(--s16);
    overflow-wrap: anywhere;
  }

  @media (max-width: 700px) {
    form {
      padding-inline: 0;
    }
  }
</style>
