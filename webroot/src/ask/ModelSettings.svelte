<script lang="ts">
  import { onMount, tick } from 'svelte'
  import { type AskStatus, type Fault, removeLanguageModel, toFault, withdrawConsent } from '../api/ask'
  import { awaitQuietFrame } from '../api/open-reads'
  import { kindNames } from '../logic/kinds'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import Section from '../settings/Section.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import ConsentForm from './ConsentForm.svelte'
  import { askStatus } from './conversation.svelte'
  import FaultText from './FaultText.svelte'
  import ModelForm from './ModelForm.svelte'

  /** The lake's language model, and this account's consent. It scrolls into view when it becomes the target of a link. */
  let { isTarget }: { isTarget: boolean } = $props()

  const s = w.ask
  let root = $state<HTMLElement>()
  let modelButton = $state<HTMLElement>()
  let consentButton = $state<HTMLElement>()
  let openForm = $state<'model' | 'consent' | undefined>()
  let isConfirming = $state(false)
  let fault = $state.raw<Fault | undefined>()

  const status = $derived(askStatus.latest)
  const model = $derived(status?.model ?? undefined)

  onMount(() => void askStatus.load())
  $effect(() => {
    // The sections above grow while their data arrives.
    if (isTarget) void awaitQuietFrame().then(() => root?.scrollIntoView({ block: 'center' }))
  })

  async function returnTo(button: HTMLElement | undefined) {
    openForm = undefined
    await tick()
    button?.focus()
  }

  async function change(request: Promise<AskStatus>, button: HTMLElement | undefined) {
    fault = undefined
    try {
      askStatus.set(await request)
      await returnTo(button)
    } catch (e) {
      fault = toFault(e)
    }
  }

  const toggle = (form: typeof openForm) => (openForm = openForm === form ? undefined : form)
</script>

<Section title={s.title}>
  <div bind:this={root} data-testid="language-model">
    {#if status}
      <div class="line">
        <div>
          {#if model}
            <p><bdi>{model.model}</bdi> <span class="dim">{model.url}</span></p>
            <p class="small dim">{[s.locations[model.location], lake.isOwner && model.key === 'saved' && s.model.hasKey].filter(Boolean).join(' · ')}</p>
            {#if model.key === 'missing'}<p class="wrong">{lake.isOwner ? s.model.keyMissing : s.model.keyMissingForMember}</p>{/if}
          {:else}
            <p>{s.model.none} <span class="dim">{lake.isOwner ? s.model.noneForOwner : s.model.noneForMember}</span></p>
          {/if}
        </div>
        {#if lake.isOwner}
          <span class="links">
            <button class="link" bind:this={modelButton} aria-expanded={openForm === 'model'} onclick={() => toggle('model')} data-testid="model-edit">{model ? s.model.change : s.model.add}</button>
            {#if model}<button class="link" onclick={() => (isConfirming = true)} data-testid="model-remove">{s.model.remove}</button>{/if}
          </span>
        {/if}
      </div>
      {#if openForm === 'model'}<div class="inset"><ModelForm saved={model} onclose={() => returnTo(modelButton)} /></div>{/if}
      {#if model}
        <div class="line">
          <div role="status" data-testid="consent-state">
            <p>{s.consent.title} <span class="dim">{status.kinds.length ? s.consent.given(kindNames(status.kinds)) : status.consentExpired ? s.consent.expired : s.consent.none}</span></p>
          </div>
          <span class="links">
            <button class="link" bind:this={consentButton} aria-expanded={openForm === 'consent'} onclick={() => toggle('consent')} data-testid="consent-edit">{s.consent.choose}</button>
            {#if status.kinds.length}<button class="link" onclick={() => change(withdrawConsent(), consentButton)}>{s.consent.withdraw}</button>{/if}
          </span>
        </div>
        {#if openForm === 'consent'}<div class="inset"><ConsentForm {model} onclose={() => returnTo(consentButton)} /></div>{/if}
      {/if}
    {:else if !askStatus.error}
      <div class="line"></div>
    {/if}
    {#if askStatus.error}<p class="line wrong">{askStatus.error} <button class="link" onclick={() => askStatus.load()}>{w.tryAgain}</button></p>{/if}
    {#if fault}<div class="inset"><FaultText {fault} /></div>{/if}
  </div>
  {#if isConfirming}
    <ConfirmDialog bind:open={isConfirming} title={s.model.removeTitle} confirm={s.model.remove} onconfirm={() => change(removeLanguageModel(), modelButton)}>{s.model.removeText}</ConfirmDialog>
  {/if}
</Section>

<style>
  .line > div {
    flex: 1;
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  .links {
    display: flex;
    gap: var(--s4) var(--s16);
  }

  @media (max-width: 700px) {
    .line {
      display: block;
    }
  }

  @media (min-width: 701px) {
    .inset {
      padding-inline: var(--s12);
    }
  }
</style>
