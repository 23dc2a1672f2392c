<script lang="ts" generics="T extends Values">
  import type { FormDraft, Values } from '../state/form-draft.svelte'
  import { w } from '../words'

  interface Props {
    draft: FormDraft<T>
    /** Words one version of a conflict. By default, it lists the conflicting fields that are text. */
    describe?: ((values: T, isSaved: boolean) => string) | undefined
    /** A field of free text, whose versions can be joined. */
    combines?: keyof T & string
    /** Called when the fields were changed from here. */
    onreplace?: () => void
  }
  /** Within a form: says that its draft was restored or not saved, and shows both versions of a conflict. */
  let { draft, describe, combines, onreplace }: Props = $props()
  const s = w.drafts
  const id = $props.id()

  function formatVersion(isSaved: boolean): string {
    const values = { ...draft.values, ...(isSaved && draft.conflict) }
    const texts = Object.keys(draft.conflict ?? {}).map((field) => values[field])
    return describe ? describe(values, isSaved) : texts.filter((text) => text && typeof text === 'string').join(' · ')
  }

  /** The button goes with its message, so the focus returns to the fields. */
  function decide({ currentTarget: { form } }: { currentTarget: HTMLButtonElement }, action: (form: HTMLFormElement | null) => void) {
    form?.querySelector<HTMLElement>('textarea, input, select, button')?.focus()
    action(form)
    onreplace?.()
  }

  function saveMine(form: HTMLFormElement | null) {
    draft.keepMine()
    form?.requestSubmit()
  }

  function combine(field: keyof T & string) {
    const text = [draft.conflict?.[field], draft.values[field]].join('\n\n')
    draft.keepMine()
    Object.assign(draft.values, { [field]: text })
  }
</script>

{#if draft.conflict}
  <div class="conflict" role="group" aria-labelledby={id} tabindex="-1" {@attach (element) => element.focus()} data-testid="conflict">
    <p {id} role="alert">{s.conflict}</p>
    <dl>
      {#each [true, false] as isSaved (isSaved)}
        {const text = $derived(formatVersion(isSaved))}
        <dt class="small dim">{isSaved ? s.theirs : s.mine}</dt>
        <dd dir="auto" class={{ dim: !text }}>{text || s.empty}</dd>
      {/each}
    </dl>
    <div class="actions">
      {#if combines && draft.conflict[combines] && draft.values[combines]}<button type="button" class="button" onclick={(e) => decide(e, () => combine(combines))}>{s.combine}</button>{/if}
      <button type="button" class="button" onclick={(e) => decide(e, saveMine)}>{s.saveMine}</button>
      <button type="button" class="button" onclick={(e) => decide(e, () => draft.takeTheirs())}>{s.takeTheirs}</button>
    </div>
  </div>
{:else if draft.error}
  <p class="wrong" role="alert">{draft.error}</p>
{:else if draft.isRestored && draft.isChanged}
  <p class="small dim" role="status">{s.restored} <button type="button" class="link" onclick={(e) => decide(e, () => draft.discard())}>{s.discard}</button></p>
{/if}

<style>
  .conflict,
  p {
    box-sizing: border-box;
    width: 100%;
    margin: var(--s8) 0 0;
  }

  .conflict {
    padding: var(--s4) var(--s12) var(--s12);
    border-inline-start: 2px solid var(--bad);
    font: var(--t16);
  }

  dl,
  dd {
    margin: 0;
  }

  dt {
    margin-top: var(--s8);
  }

  dd {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
