<script lang="ts">
  import { tick } from 'svelte'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'

  interface Props {
    name: string
    draftName: string
    /** Stands beside the name while nothing is typed. */
    text: string
    value?: string
    action: string
    /** Number of characters. */
    most: number
    isSecret?: boolean
    /** Gets the value that is replaced as `seen`. */
    onsave: (value: string, seen: string) => Promise<unknown>
    onremove?: (() => void) | undefined
  }
  /** A line that opens into a field: Enter saves, Escape leaves unless something was typed. */
  let { name, draftName, text, value = '', action, most, isSecret = false, onsave, onremove }: Props = $props()
  const formName = $derived(draftName)
  const draft = $derived(new FormDraft(formName, () => ({ value }), { isSecret: () => isSecret, read: (current) => ({ value: String(current['name']) }) }))
  let opener = $state<HTMLElement | undefined>()

  async function focusOpener() {
    await tick()
    opener?.focus()
  }

  function cancel() {
    draft.discard()
    void focusOpener()
  }

  async function save(e: SubmitEvent) {
    e.preventDefault()
    const edited = draft
    if (await edited.save(() => onsave(edited.values.value, edited.seen.value))) await focusOpener()
  }
</script>

{#if !draft.isOpen}
  <div class="line">
    <span>{name} <span class="dim">{text}</span></span>
    <span class="links">
      {#if onremove}<button class="link" onclick={onremove}>{w.settings.streets.remove}</button>{/if}
      <button class="link" bind:this={opener} onclick={() => draft.open()}>{action}</button>
    </span>
  </div>
{:else}
  <form class="line" onsubmit={save}>
    <input class="input" type={isSecret ? 'password' : 'text'} aria-label={name} placeholder={name} bind:value={draft.values.value} required maxlength={most} autocomplete={isSecret ? 'new-password' : 'off'}
      onkeydown={(e) => e.key === 'Escape' && draft.leave() && focusOpener()} {@attach (el) => el.focus()} />
    <button class="button primary">{w.save}</button>
    <button type="button" class="link" onclick={cancel}>{w.cancel}</button>
    <SaveStatus {draft} />
  </form>
{/if}

<style>
  form {
    flex-wrap: wrap;
  }

  input {
    flex: 1;
    min-width: 0;
  }

  .links {
    display: flex;
    gap: var(--s16);
  }
</style>
