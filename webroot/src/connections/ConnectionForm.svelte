<script lang="ts">
  import { untrack } from 'svelte'
  import { type Connection, type ConnectionSettings, type Folder, needsSecret, type Preset, saveConnection, testConnection } from '../api/connections'
  import { ApiError, errorText } from '../api/http'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { FormDraft, hasCredentials } from '../state/form-draft.svelte'
  import { w } from '../words'
  import DeviceSignIn from './DeviceSignIn.svelte'
  import SyncProblem from './SyncProblem.svelte'

  /** Adds a connection, or changes the given one. */
  let { connection, presets, onclose }: { connection?: Connection; presets: Preset[]; onclose: () => void } = $props()
  const s = w.connections
  const old = untrack(() => connection)
  const keepsSecret = !!old && !needsSecret(old)
  /** The address of a calendar feed is a secret, which the lake does not return. */
  const readFields = (stored?: Connection) => ({
    kind: stored?.kind ?? 'imap',
    name: stored?.name ?? '',
    address: stored && stored.kind !== 'ics' ? stored.address : '',
    user: stored?.user ?? '',
    allowUnencrypted: stored?.allowUnencrypted ?? false,
    certificate: stored?.certificate ?? '',
    since: stored?.since ?? '',
    /** Undefined while the default folders are synced, which includes those created later. */
    folders: stored?.folders.length ? stored.folders : undefined,
    usesOauth: !!stored?.oauth,
    clientId: stored?.oauth?.clientId ?? '',
    tenant: stored?.oauth?.tenant ?? '',
  })
  type Fields = ReturnType<typeof readFields>
  const draft: FormDraft<Fields> = new FormDraft(`connection:${old?.id ?? ''}`, () => readFields(old), {
    isSecret: (field, value) => field === 'address' && (form.kind === 'ics' || hasCredentials(value)),
    read: (current) => readFields(current as Connection),
  })
  const form = draft.values
  const { usesOauth, folders: chosen } = $derived(form)
  const client = $derived({ clientId: form.clientId, tenant: form.tenant })
  let password = $state('')
  let signIn: DeviceSignIn
  let found = $state.raw<Folder[]>()
  let problem = $state.raw<{ code: string | undefined; detail: string }>()
  /** The switch is folded away until an error asks for it, and stays in view while it is on. */
  let offersUnencrypted = $state(!!old?.allowUnencrypted || old?.problem?.code === 'tls-required')
  let showsMore = $state((old?.kind === 'ics' && !!old.user) || old?.problem?.code === 'tls-failed')
  let busy = $state(false)
  let element: HTMLFormElement

  const isIcs = $derived(form.kind === 'ics')
  const providers = $derived(presets.filter((p) => p.kind === form.kind))
  const preset = $derived(providers.find((p) => p.address === form.address || form.address.endsWith(`//${p.address}`)))
  const checked = $derived(chosen ?? found?.filter((f) => f.byDefault).map((f) => f.id) ?? [])
  /** A chosen folder that the server no longer has is listed too, so that it can be deselected. */
  const folders = $derived([...(found ?? []), ...checked.filter((id) => !found?.some((f) => f.id === id)).map((id) => ({ id, name: id }))])
  const toSettings = ({ usesOauth, clientId, tenant, ...fields }: Fields) =>
    ({ ...fields, since: (fields.kind === 'imap' && fields.since) || null, folders: fields.folders ?? [], oauth: usesOauth ? { clientId, tenant } : null })
  const settings = $derived({ ...toSettings(form), password: usesOauth ? '' : password })
  /** A sign-in holds only for this server and this registration. The stored one also holds only for its user. */
  const route = $derived(JSON.stringify([form.address, form.certificate, form.allowUnencrypted, usesOauth, client]))
  let signedIn = $state.raw(untrack(() => (keepsSecret && usesOauth ? { route, ticket: '' } : undefined)))
  const ticket = $derived(signedIn?.route === route && (signedIn.ticket || form.user === old?.user) ? signedIn.ticket : undefined)
  const needsSignIn = $derived(usesOauth && ticket === undefined)

  function chooseServer(address: string) {
    form.address = address
    form.usesOauth = !!preset?.needsOauth
    found = form.folders = problem = undefined
  }

  async function signInAndRun(work: (settings: ConnectionSettings) => Promise<unknown>) {
    const given = { route, settings, ticket: usesOauth ? ticket : '' }
    given.ticket ??= await signIn.run(settings)
    if (given.ticket === undefined) return
    if (usesOauth) signedIn = { route: given.route, ticket: given.ticket }
    await work({ ...given.settings, ticket: given.ticket })
  }

  function showProblem(e: unknown) {
    problem = { code: e instanceof ApiError ? e.code : undefined, detail: errorText(e) }
    if (problem.code === 'sign-in-expired') signedIn = undefined
    offersUnencrypted ||= problem.code === 'tls-required'
    showsMore ||= problem.code === 'tls-failed'
  }

  async function run(work: (settings: ConnectionSettings) => Promise<unknown>) {
    if (busy || !element.reportValidity()) return
    ;[busy, problem] = [true, undefined]
    await signInAndRun(work).catch(showProblem)
    busy = false
  }

  const test = () => run(async (given) => (found = await testConnection({ ...given, folders: [] }, old?.id)))

  async function save({ ticket = '' }: ConnectionSettings) {
    const listSeen = () => Object.fromEntries(Object.entries(toSettings(draft.seen)).filter(([field]) => field !== 'address' || !isIcs))
    const explain = (refusal: ApiError) => (showProblem(refusal), '')
    if (await draft.save(() => saveConnection({ ...settings, ticket, seen: listSeen() }, old?.id), explain)) onclose()
  }

  function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    void run(save)
  }

  function cancel() {
    draft.discard()
    onclose()
  }

  const describe = ({ name, address, user, since, folders = [] }: Fields) => [name, address, user, since, ...folders].filter(Boolean).join(' · ')
</script>

{#snippet credentials()}
  <label>{s.user}<input class="input" bind:value={form.user} required={!isIcs} autocapitalize="off" /></label>
  {#if usesOauth}
    <label>{s.clientId}<input class="input" bind:value={form.clientId} required autocapitalize="off" /></label>
  {:else}
    <label>{s.password}<input class="input" type="password" bind:value={password} required={!isIcs && !keepsSecret} placeholder={keepsSecret ? s.unchanged : ''} autocomplete="new-password" /></label>
  {/if}
{/snippet}

{#snippet unencrypted()}
  <label class="check"><input type="checkbox" bind:checked={form.allowUnencrypted} />{s.unencrypted}</label>
{/snippet}

<form bind:this={element} {onsubmit} autocomplete="off" spellcheck="false" data-testid="connection-form">
  {#if !old}
    <label>{s.kind}<select class="input" bind:value={form.kind} onchange={() => { chooseServer(''); form.user = password = '' }}>{#each Object.entries(s.kinds) as [kind, name] (kind)}<option value={kind}>{name}</option>{/each}</select></label>
    {#if providers.length}
      <label>{s.provider}<select class="input" value={preset?.address ?? ''} onchange={(e) => chooseServer(e.currentTarget.value)}><option value="">{s.otherProvider}</option>{#each providers as p (p.id)}<option value={p.address}>{p.name}</option>{/each}</select></label>
    {/if}
  {/if}
  <label>{isIcs ? s.icsAddress : s.address}<input class="input" bind:value={form.address} required={!isIcs || !keepsSecret} placeholder={keepsSecret ? s.unchanged : ''} inputmode="url" autocapitalize="off" /></label>
  <p class="dim small">{isIcs ? s.icsHint : form.kind === 'imap' ? s.imapHint : s.davHint}</p>
  {#if !isIcs}
    {@render credentials()}
    <p class="dim small">{usesOauth ? s.oauthHint : s.passwordHint} {#if preset?.help}<a class="link" href={preset.help} target="_blank" rel="noreferrer">{preset.needsOauth ? s.oauthHelp : s.help(preset.name)}</a>{/if}</p>
    {#if usesOauth && !needsSignIn}
      <p>{s.signedIn} <button class="link" type="button" onclick={() => (signedIn = undefined)}>{s.forgetSignIn}</button></p>
    {/if}
  {/if}
  {#if form.kind === 'imap'}
    <label>{s.since}<input class="input" type="date" bind:value={form.since} /></label>
    <p class="dim small">{s.sinceHint}</p>
  {/if}
  <label>{s.name}<input class="input" bind:value={form.name} maxlength="100" /></label>
  <details bind:open={showsMore}>
    <summary class="link">{s.more}</summary>
    {#if isIcs}{@render credentials()}{/if}
    {#if form.kind === 'imap'}<label class="check"><input type="checkbox" bind:checked={form.usesOauth} />{s.useOauth}</label>{/if}
    {#if usesOauth}<label>{s.tenant}<input class="input" bind:value={form.tenant} placeholder="common" autocapitalize="off" /></label>{/if}
    <label>{s.certificate}<textarea class="input" rows="3" bind:value={form.certificate}></textarea></label>
    {#if !offersUnencrypted}{@render unencrypted()}{/if}
  </details>
  {#if !isIcs && (found || chosen)}
    <fieldset>
      <legend><b>{s.folders}</b></legend>
      <label class="check"><input type="checkbox" checked={!chosen} onchange={() => (form.folders = chosen ? undefined : checked)} />{s.defaultFolders}</label>
      {#each folders as { id, name } (id)}
        <label class="check"><input type="checkbox" checked={checked.includes(id)} onchange={(e) => (form.folders = e.currentTarget.checked ? [...checked, id] : checked.filter((other) => other !== id))} />{name}</label>
      {/each}
    </fieldset>
  {/if}
  <div role="status">
    <DeviceSignIn bind:this={signIn} />
    {#if busy}{needsSignIn ? s.awaitingSignIn : s.contacting}{:else if problem}<SyncProblem {...problem} />{:else if chosen?.length === 0}{s.noFolder}{:else if found}{s.works}{/if}
  </div>
  {#if offersUnencrypted}{@render unencrypted()}{/if}
  <SaveStatus {draft} {describe} />
  <p class="actions">
    <button class="button primary" disabled={chosen?.length === 0}>{needsSignIn ? s.signIn : old ? s.save : s.connect}</button>
    <button class="button" type="button" onclick={test}>{isIcs ? s.test : s.testAndChoose}</button>
    <button class="button plain" type="button" onclick={cancel}>{w.cancel}</button>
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
