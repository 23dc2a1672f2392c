<script lang="ts">
  import { type Fault, type LanguageModel, type LanguageModelSettings, saveLanguageModel, testLanguageModel, toFault } from '../api/ask'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { FormDraft, hasCredentials } from '../state/form-draft.svelte'
  import { w } from '../words'
  import { count, duration } from '../words/format'
  import { askStatus } from './conversation.svelte'
  import FaultText from './FaultText.svelte'

  /** The administrator's form for the server and model. `onclose` is also called after saving. */
  let { saved, onclose }: { saved: LanguageModel | undefined; onclose: () => void } = $props()

  const s = w.ask.model
  const MIN_CONTEXT = 8192
  const MAX_CONTEXT = 1_000_000
  /** The usual port of llama.cpp, 8080, is also the lake's. */
  const PRESETS = [
    { name: 'Ollama', url: 'http://localhost:11434/v1', hint: s.ollama },
    { name: 'llama.cpp', url: 'http://localhost:8081/v1', hint: s.llamaCpp },
    { name: 'LM Studio', url: 'http://localhost:1234/v1', hint: s.lmStudio },
  ]
  const id = $props.id()
  let form: HTMLFormElement
  const draft = new FormDraft('language-model', () => ({ url: saved?.url ?? '', model: saved?.model ?? '', contextTokens: saved?.contextTokens ?? MIN_CONTEXT }), {
    isWhole: true,
    isSecret: (field, value) => field === 'url' && hasCredentials(value),
  })
  const { url, model, contextTokens } = $derived(draft.values)
  let key = $state('')
  let dropsKey = $state(false)
  let runningTest = $state.raw<AbortController | undefined>()
  let passedMillis = $state<number | undefined>()
  let fault = $state.raw<Fault | undefined>()

  const preset = $derived(PRESETS.find((each) => each.url === url))
  const hasKey = $derived(!!saved && saved.key !== 'none')
  const isSameAddress = $derived(url.trim() === saved?.url)
  const keyHint = $derived(!hasKey ? s.keyNone : !isSameAddress ? s.keyOtherAddress : saved?.key === 'missing' ? s.keyMissing : s.keySaved)
  const settings = $derived<LanguageModelSettings>({ url: url.trim(), model: model.trim(), contextTokens, ...((key.trim() || dropsKey) && { key: key.trim() }) })

  // An outcome holds only for the values that were tested.
  $effect(() => {
    void settings
    return clearOutcome
  })

  function clearOutcome() {
    runningTest?.abort()
    runningTest = passedMillis = fault = undefined
  }

  async function test() {
    clearOutcome()
    if (!form.reportValidity()) return
    const { signal } = (runningTest = new AbortController())
    try {
      const { passed, millis, code, advice = '' } = await testLanguageModel(settings, signal)
      if (passed) passedMillis = millis
      else fault = { code, detail: advice }
    } catch (e) {
      if (signal.aborted) return
      fault = toFault(e)
    }
    runningTest = undefined
  }

  async function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    clearOutcome()
    const explain = (refusal: unknown) => ((fault = toFault(refusal)), '')
    if (await draft.save(async () => askStatus.set(await saveLanguageModel({ ...settings, seen: { ...draft.seen } })), explain)) onclose()
    else if (draft.conflict) await askStatus.load()
  }

  function cancel() {
    draft.discard()
    onclose()
  }
</script>

<form bind:this={form} {onsubmit} aria-label={w.ask.title} tabindex="-1" {@attach (element) => element.focus()} data-testid="model-form">
  <p class="dim">{s.about}</p>
  <div class="presets" role="group" aria-label={s.presets}>
    {#each PRESETS as each (each.name)}<button type="button" class="chip" aria-pressed={each === preset} onclick={() => (draft.values.url = each.url)}>{each.name}</button>{/each}
  </div>
  <label>{s.url}<input class="input" type="url" bind:value={draft.values.url} maxlength="500" autocomplete="off" aria-describedby="{id}-url" required /></label>
  <p class="dim small" id="{id}-url">{preset?.hint ?? s.urlHint} {s.localhost}</p>
  <label>{s.name}<input class="input" bind:value={draft.values.model} maxlength="200" autocomplete="off" autocapitalize="off" spellcheck="false" aria-describedby="{id}-name" required /></label>
  <p class="dim small" id="{id}-name">{s.nameHint}</p>
  <label>{s.key}<input class="input" type="password" bind:value={key} maxlength="2000" autocomplete="off" aria-describedby="{id}-key" /></label>
  <p class="dim small" id="{id}-key">{keyHint}</p>
  {#if hasKey && isSameAddress && !key}<label class="check"><input type="checkbox" bind:checked={dropsKey} />{s.dropKey}</label>{/if}
  <details>
    <summary class="link">{s.advanced}</summary>
    <label>
      {s.context}
      <input class="input" type="number" bind:value={draft.values.contextTokens} min={MIN_CONTEXT} max={MAX_CONTEXT} aria-describedby="{id}-context" required oninvalid={(e) => e.currentTarget.closest('details')?.setAttribute('open', '')} />
    </label>
    <p class="dim small" id="{id}-context">{s.contextHint}</p>
  </details>
  {#if saved && (!isSameAddress || settings.model !== saved.model)}<p>{s.resetsConsent}</p>{/if}
  <SaveStatus {draft} describe={(values) => (values.url ? `${values.url} · ${values.model} · ${s.context}: ${count(values.contextTokens)}` : '')} />
  <p class="actions">
    <button class="button primary" aria-busy={draft.isSaving}>{w.save}</button>
    <button type="button" class="button" onclick={() => (runningTest ? clearOutcome() : test())} data-testid="model-test">{runningTest ? s.cancelTest : s.test}</button>
    <button type="button" class="button" onclick={cancel}>{w.cancel}</button>
  </p>
  <p class={['small', { dim: passedMillis === undefined }]} role="status" data-testid="model-test-status">
    {#if runningTest}{s.testing}{:else if passedMillis !== undefined}{s.passed(duration(Math.max(0.1, passedMillis / 1000)))}{:else if !fault}{s.testHint}{/if}
  </p>
  {#if fault}<div {@attach (element) => element.scrollIntoView({ block: 'nearest' })}><FaultText {fault} /></div>{/if}
</form>

<style>
  form,
  label {
    display: grid;
    gap: var(--s8);
  }

  form,
  details label {
    padding-block: var(--s8);
  }

  form {
    outline: 0;
    overflow-wrap: anywhere;
  }

  .presets,
  .check {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--s8);
  }

  .actions {
    margin-top: var(--s8);
  }
</style>
