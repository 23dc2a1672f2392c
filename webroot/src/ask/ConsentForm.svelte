<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { type Fault, giveConsent, type LanguageModel, toFault } from '../api/ask'
  import { findHost } from '../logic/ask'
  import KindPicker from '../settings/KindPicker.svelte'
  import { kinds } from '../state/kinds.svelte'
  import { w } from '../words'
  import { askStatus } from './conversation.svelte'
  import FaultText from './FaultText.svelte'

  /** Says what leaves the lake and where it goes, and lets the account choose the kinds. `onclose` is also called after a consent. */
  let { model, onclose }: { model: LanguageModel; onclose: () => void } = $props()

  const s = w.ask.consent
  let chosen = $state.raw(untrack((): string[] => askStatus.latest?.kinds ?? []))
  let fault = $state.raw<Fault | undefined>()
  let isSaving = $state(false)

  onMount(() => void kinds.load().catch((e: unknown) => (fault = toFault(e))))

  async function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    fault = chosen.length ? undefined : { detail: w.apiKeys.noKinds }
    if (fault || isSaving) return
    isSaving = true
    try {
      askStatus.set(await giveConsent(model, chosen))
      onclose()
    } catch (e) {
      fault = toFault(e)
      await askStatus.load()
    }
    isSaving = false
  }
</script>

<form {onsubmit} aria-label={s.title} tabindex="-1" {@attach (form) => form.focus()} data-testid="ask-consent">
  <p><b>{s.destination(model.model, findHost(model.url))}</b> {s.locations[model.location]}</p>
  <p>{s.sent}</p>
  <ul>{#each s.sentItems as item (item)}<li>{item}</li>{/each}</ul>
  <p class="dim">{s.limits}</p>
  <KindPicker bind:chosen />
  {#if fault}<FaultText {fault} />{/if}
  <p class="actions">
    <button class="button primary" aria-busy={isSaving}>{s.allow}</button>
    <button type="button" class="button" onclick={onclose}>{w.cancel}</button>
  </p>
</form>

<style>
  form {
    display: grid;
    gap: var(--s8);
    padding-block: var(--s8);
    outline: 0;
    overflow-wrap: anywhere;
  }

  ul {
    padding-inline-start: var(--s24);
    list-style: disc;
  }

  .actions {
    margin-top: var(--s8);
  }
</style>
