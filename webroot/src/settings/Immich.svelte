<script lang="ts">
  import { errorText } from '../api/http'
  import { connectImmich, disconnectImmich, immichStatus, setSmartSearch, syncImmich } from '../api/immich'
  import { dateTime } from '../words/format'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import Switch from '../parts/Switch.svelte'
  import { FormDraft, hasCredentials } from '../state/form-draft.svelte'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  /** The connection to an Immich server. It scrolls into view when it becomes the target of a link. */
  let { isTarget }: { isTarget: boolean } = $props()
  const s = w.immich
  const polled = new Polled(immichStatus)
  let isOpen = $state(false)
  let apiKey = $state('')
  let busy = $state(false)
  let problem = $state('')
  let confirming = $state(false)
  let removes = $state(false)
  let element = $state<HTMLElement>()

  const status = $derived(polled.latest)
  const draft = new FormDraft('immich', () => ({ url: status?.url ?? '' }), { isWhole: true, isSecret: (_, url) => hasCredentials(url) })
  const isConnected = $derived(!!status && status.state !== 'disconnected' && status.state !== 'removing')
  const isWorking = $derived(status?.state === 'syncing' || status?.state === 'removing')

  $effect(() => (isWorking ? polled.poll() : void polled.load()))
  $effect(() => {
    if (isTarget) element?.scrollIntoView({ block: 'center' })
  })

  async function run(request: Promise<Response>) {
    ;[busy, problem] = [true, '']
    try {
      await request
      await polled.load()
    } catch (e) {
      problem = errorText(e)
    }
    busy = false
  }

  async function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    problem = ''
    if (await draft.save(() => connectImmich(draft.values.url, apiKey, draft.seen.url).then(() => polled.load()))) [isOpen, apiKey] = [false, '']
    else if (draft.conflict) await polled.load()
  }
</script>

<Section title="Immich">
  <div bind:this={element} data-testid="immich" data-state={status?.state}>
    {#if status && (status.state !== 'disconnected' || status.assets)}
      <div class="line">
        <span role="status">{#if isConnected}{status.url}{/if} <span class="dim">{[s.states[status.state], status.state === 'synced' && status.synced && dateTime(status.synced), s.assets(status.assets)].filter(Boolean).join(' · ')}</span></span>
        <span class="links">
          {#if isConnected}
            <button class="link" disabled={busy || isWorking} onclick={() => run(syncImmich())}>{s.sync}</button>
            <button class="link" disabled={busy} onclick={() => (confirming = true)} data-testid="immich-disconnect">{s.disconnect}</button>
          {:else if !isWorking}
            <button class="link" disabled={busy} onclick={() => run(disconnectImmich(true))}>{s.removeNow}</button>
          {/if}
        </span>
      </div>
    {/if}
    {#if status?.state === 'failed'}<p class="wrong" lang="en">{status.problem}</p>{/if}
    {#each status?.missingPermissions ?? [] as permission (permission)}<p class="notice dim" data-testid="immich-notice">{s.missing[permission]}</p>{/each}
    {#if isConnected}
      <div class="line">
        <span>{s.smartSearch} <span class="dim" id="immich-search-hint">{s.smartSearchHint}</span></span>
        <Switch name={s.smartSearch} hideName on={!!status?.smartSearch} describedby="immich-search-hint" onswitch={(on) => run(setSmartSearch(on))} testid="immich-search" />
      </div>
    {/if}
    <details bind:open={isOpen}>
      <summary class="link">{isConnected ? s.change : s.add}</summary>
      {#if isOpen}
        <form {onsubmit}>
          <p class="dim">{s.about}</p>
          <label>{s.url}<input class="input" type="url" bind:value={draft.values.url} placeholder="http://192.168.1.20:2283" autocomplete="off" required /></label>
          <label>{s.key}<input class="input" type="password" bind:value={apiKey} autocomplete="off" required /></label>
          <p class="dim small">{s.keyHint}</p>
          <SaveStatus {draft} />
          <p><button class="button" aria-busy={draft.isSaving} disabled={busy}>{s.connect}</button></p>
        </form>
      {/if}
    </details>
    {#if problem}<p class="wrong" role="alert" lang="en">{problem}</p>{/if}
  </div>
  {#if confirming}
    <ConfirmDialog bind:open={confirming} title={s.disconnectTitle} confirm={s.disconnect} onconfirm={() => run(disconnectImmich(removes))}>
      <p>{s.disconnectText}</p>
      <label class="choice"><input type="checkbox" bind:checked={removes} />{s.remove}</label>
    </ConfirmDialog>
  {/if}
</Section>

<style>
  div {
    overflow-wrap: anywhere;
  }

  summary,
  form,
  .choice {
    padding-block: var(--s8);
  }

  form,
  form label {
    display: grid;
    gap: var(--s8);
  }

  .choice,
  .links {
    display: flex;
    gap: var(--s4) var(--s12);
    align-items: baseline;
  }

  .links {
    flex-wrap: wrap;
    justify-content: end;
    overflow-wrap: normal;
  }

  @media (min-width: 701px) {
    details,
    .notice,
    .wrong {
      padding-inline: var(--s12);
    }
  }
</style>
