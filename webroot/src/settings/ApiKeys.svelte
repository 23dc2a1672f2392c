<script lang="ts">
  import { errorText } from '../api/http'
  import { type ApiKey, apiKeys, createApiKey, type NewApiKey, revokeApiKey } from '../api/keys'
  import { clock, dateTime, recentDay } from '../words/format'
  import { kindName } from '../logic/kinds'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import CopyValue from '../parts/CopyValue.svelte'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import KindPicker from './KindPicker.svelte'
  import Section from './Section.svelte'

  /** Lists, creates and revokes the read-only keys for the API and MCP. */
  const s = w.apiKeys
  const VALID_DAYS = [7, 30, 90, 365]
  let all = $state.raw<ApiKey[] | undefined>()
  let created = $state.raw<NewApiKey | undefined>()
  let revoking = $state.raw<ApiKey | undefined>()
  let confirming = $state(false)
  let adding = $state(false)
  const draft = new FormDraft('new-api-key', () => ({ name: '', kinds: [] as string[], days: 0 }))
  const form = draft.values
  let problem = $state('')
  let busy = $state(false)
  let summary: HTMLElement

  $effect(() => {
    void lake.dataVersion
    apiKeys().then((found) => (all = found), (e: unknown) => (problem = errorText(e)))
  })

  async function change(action: () => Promise<void>) {
    if (busy) return
    busy = true
    problem = ''
    try {
      await action()
      all = await apiKeys()
    } catch (e) {
      problem = errorText(e)
    }
    busy = false
  }

  function create(e: SubmitEvent) {
    e.preventDefault()
    if (!form.kinds.length) problem = s.noKinds
    else void change(async () => {
      created = await createApiKey(form.name.trim(), form.kinds, form.days)
      draft.discard()
      adding = false
    })
  }

  const revoke = (key: ApiKey) => change(async () => {
    await revokeApiKey(key.id)
    if (created?.id === key.id) created = undefined
    toasts.info(s.revoked(key.name))
    summary.focus()
  })

  function dismiss() {
    created = undefined
    summary.focus()
  }
</script>

{#snippet row(key: ApiKey)}
  <div class="key" data-testid="api-key">
    <p><bdi>{key.name}</bdi> <span class="dim">{key.kinds.map(kindName).join(', ')}</span></p>
    <p class="small dim">{s.created(recentDay(key.created))} · {key.last_used ? s.used(w.settings.when(recentDay(key.last_used), clock(key.last_used))) : s.unused}</p>
    {#if key.expires}<p class="small {key.expired ? 'wrong' : 'dim'}">{(key.expired ? s.expired : s.expires)(dateTime(key.expires))}</p>{/if}
  </div>
  <button class="link" aria-label="{s.revoke}: {key.name}" onclick={() => ([revoking, confirming] = [key, true])}>{s.revoke}</button>
{/snippet}

<Section title={s.title} items={all} {row} few={20} none={s.none}>
  {#if created}
    <div class="card" role="group" aria-label={s.key} tabindex="-1" {@attach (card) => card.focus()} data-testid="new-key">
      <p><b>{s.once(created.name)}</b></p>
      <dl><CopyValue label={s.key} value={created.key} /><CopyValue label={s.url} value="{location.origin}/mcp" /></dl>
      <p class="dim">{s.usage}</p>
      <p><button class="button" onclick={dismiss}>{s.done}</button></p>
    </div>
  {:else if all?.length}
    <p class="line key"><span>{s.url} <span class="dim">{location.origin}/mcp</span></span></p>
  {/if}
  <details bind:open={adding} data-testid="api-keys">
    <summary class="link" bind:this={summary}>{s.add}</summary>
    {#if adding}
      <form onsubmit={create}>
        <label>{s.name}<input class="input" bind:value={form.name} placeholder={s.nameExample} autocomplete="off" required /></label>
        <KindPicker bind:chosen={form.kinds} />
        <label>
          {s.expiry}
          <select class="input" bind:value={form.days}>
            <option value={0}>{s.never}</option>
            {#each VALID_DAYS as valid (valid)}<option value={valid}>{s.afterDays(valid)}</option>{/each}
          </select>
        </label>
        <p class="dim">{s.notice}</p>
        <SaveStatus {draft} />
        <p><button class="button" disabled={busy}>{s.create}</button></p>
      </form>
    {/if}
  </details>
  {#if problem}<p class="wrong" role="alert">{problem}</p>{/if}
  {#if revoking}<ConfirmDialog bind:open={confirming} title={s.revokeTitle} confirm={s.revoke} onconfirm={() => revoking && revoke(revoking)}>{s.revokeText(revoking.name)}</ConfirmDialog>{/if}
</Section>

<style>
  .key {
    overflow-wrap: anywhere;
  }

  .key,
  summary,
  form {
    padding-block: var(--s8);
  }

  .card,
  form,
  label {
    display: grid;
    gap: var(--s8);
  }

  .card {
    margin: var(--s8) 0;
    padding: var(--s16);
    outline: 0;
    overflow-wrap: anywhere;
  }

  @media (min-width: 701px) {
    details,
    [role='alert'] {
      padding-inline: var(--s12);
    }
  }
</style>
