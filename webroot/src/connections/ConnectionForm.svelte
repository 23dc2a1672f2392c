<script lang="ts">
  import { untrack } from 'svelte'
  import { type Connection, type Folder, needsSecret, type Preset, saveConnection, testConnection } from '../api/connections'
  import { ApiError, errorText } from '../api/http'
  import { w } from '../words'
  import SyncProblem from './SyncProblem.svelte'

  /** Adds a connection, or changes the given one. */
  let { connection, presets, onclose }: { connection?: Connection; presets: Preset[]; onclose: () => void } = $props()
  const s = w.connections
  const old = untrack(() => connection)
  const keepsSecret = !!old && !needsSecret(old)
  const form = $state({
    kind: old?.kind ?? 'imap',
    name: old?.name ?? '',
    address: old && old.kind !== 'ics' ? old.address : '',
    user: old?.user ?? '',
    password: '',
    allowUnencrypted: old?.allowUnencrypted ?? false,
    certificate: old?.certificate ?? '',
    since: old?.since ?? '',
  })
  /** Undefined while the default folders are synced, which includes those created later. */
  let chosen = $state.raw(old?.folders.length ? old.folders : undefined)
  let found = $state.raw<Folder[]>()
  let problem = $state.raw<{ code: string | undefined; detail: string }>()
  let busy = $state(false)
  let element: HTMLFormElement

  const isIcs = $derived(form.kind === 'ics')
  const providers = $derived(presets.filter((p) => p.kind === form.kind))
  const preset = $derived(providers.find((p) => p.address === form.address || form.address.endsWith(`//${p.address}`)))
  const checked = $derived(chosen ?? found?.filter((f) => f.byDefault).map((f) => f.id) ?? [])
  /** A chosen folder that the server no longer has is listed too, so that it can be deselected. */
  const folders = $derived([...(found ?? []), ...checked.filter((id) => !found?.some((f) => f.id === id)).map((id) => ({ id, name: id }))])
  const settings = $derived({ ...form, since: (form.kind === 'imap' && form.since) || null, folders: chosen ?? [] })

  function chooseServer(address: string) {
    form.address = address
    found = chosen = problem = undefined
  }

  async function run(work: () => Promise<unknown>) {
    if (busy || !element.reportValidity()) return
    ;[busy, problem] = [true, undefined]
    await work().catch((e: unknown) => (problem = { code: e instanceof ApiError ? e.code : undefined, detail: errorText(e) }))
    busy = false
  }

  const test = () => run(async () => (found = await testConnection({ ...settings, folders: [] }, old?.id)))

  function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    void run(() => saveConnection(settings, old?.id).then(onclose))
  }
</script>

{#snippet credentials()}
  <label>{s.user}<input class="input" bind:value={form.user} required={!isIcs} autocapitalize="off" /></label>
  <label>{s.password}<input class="input" type="password" bind:value={form.password} required={!isIcs && !keepsSecret} placeholder={keepsSecret ? s.unchanged : ''} autocomplete="new-password" /></label>
{/snippet}

<form bind:this={element} {onsubmit} autocomplete="off" spellcheck="false" data-testid="connection-form">
  {#if !old}
    <label>{s.kind}<select class="input" bind:value={form.kind} onchange={() => { chooseServer(''); form.user = form.password = '' }}>{#each Object.entries(s.kinds) as [kind, name] (kind)}<option value={kind}>{name}</option>{/each}</select></label>
    {#if providers.length}
      <label>{s.provider}<select class="input" value={preset?.address ?? ''} onchange={(e) => chooseServer(e.currentTarget.value)}><option value="">{s.otherProvider}</option>{#each providers as p (p.id)}<option value={p.address}>{p.name}</option>{/each}</select></label>
    {/if}
  {/if}
  <label>{isIcs ? s.icsAddress : s.address}<input class="input" bind:value={form.address} required={!isIcs || !keepsSecret} placeholder={keepsSecret ? s.unchanged : ''} inputmode="url" autocapitalize="off" /></label>
  <p class="dim small">{isIcs ? s.icsHint : form.kind === 'imap' ? s.imapHint : s.davHint}</p>
  {#if !isIcs}
    {@render credentials()}
    <p class="dim small">{s.passwordHint} {#if preset?.help}<a class="link" href={preset.help} target="_blank" rel="noreferrer">{s.help(preset.name)}</a>{/if}</p>
  {/if}
  {#if form.kind === 'imap'}
    <label>{s.since}<input class="input" type="date" bind:value={form.since} /></label>
    <p class="dim small">{s.sinceHint}</p>
  {/if}
  <label>{s.name}<input class="input" bind:value={form.name} maxlength="100" /></label>
  <details open={old?.kind === 'ics' && !!old.user}>
    <summary class="link">{s.more}</summary>
    {#if isIcs}{@render credentials()}{/if}
    <label>{s.certificate}<textarea class="input" rows="3" bind:value={form.certificate}></textarea></label>
    <label class="check"><input type="checkbox" bind:checked={form.allowUnencrypted} />{s.unencrypted}</label>
  </details>
  {#if !isIcs && (found || chosen)}
    <fieldset>
      <legend><b>{s.folders}</b></legend>
      <label class="check"><input type="checkbox" checked={!chosen} onchange={() => (chosen = chosen ? undefined : checked)} />{s.defaultFolders}</label>
      {#each folders as { id, name } (id)}
        <label class="check"><input type="checkbox" checked={checked.includes(id)} onchange={(e) => (chosen = e.currentTarget.checked ? [...checked, id] : checked.filter((other) => other !== id))} />{name}</label>
      {/each}
    </fieldset>
  {/if}
  <div role="status">
    {#if busy}{s.contacting}{:else if problem}<SyncProblem {...problem} />{:else if chosen?.length === 0}{s.noFolder}{:else if found}{s.works}{/if}
  </div>
  <p class="actions">
    <button class="button primary" disabled={chosen?.length === 0}>{old ? s.save : s.connect}</button>
    <button class="button" type="button" onclick={test}>{isIcs ? s.test : s.testAndChoose}</button>
    <button class="button plain" type="button" onclick={onclose}>{w.cancel}</button>
  </p>
</form>

<style>
  form,
  label {
    display: grid;
    gap: var(--s4);
  }

  label,
  details,
  fieldset {
    margin: var(--s8) 0 0;
    padding: 0;
    border: 0;
  }

  .check {
    display: flex;
    align-items: baseline;
    gap: var(--s8);
  }

  textarea {
    height: auto;
  }
</style>
