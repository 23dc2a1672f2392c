<script lang="ts">
  import { untrack } from 'svelte'
  import * as api from '../api/devices'
  import Choice from '../parts/Choice.svelte'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { devices } from '../state/devices.svelte'
  import type { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'

  interface Props {
    app: api.App
    draft: FormDraft<{ app: api.App | undefined; name: string; own: boolean; days: number }>
    /** The device that gets a new key; without it one is added. */
    id: string | undefined
    onissued: (issued: api.Issued) => void
    oncancel: () => void
  }
  /** What has to be known before a key is made. */
  let { app, draft, id, onissued, oncancel }: Props = $props()
  const s = w.live.connect
  const DAYS = [1, 7, 30, 365]
  const values = $derived(draft.values)
  let key = $state('')
  let hasMore = $state(untrack(() => !!id || app === 'dawarich' || values.days > 0))

  function submit(e: SubmitEvent) {
    e.preventDefault()
    const { name, own, days } = values
    const wish = { ...(key && { key }), ...(days > 0 && { expires: new Date(Date.now() + days * 86_400_000).toISOString() }) }
    void draft.save(() => devices.after(async () => onissued(await (id ? api.replaceKey(id, wish) : api.add({ name, app, own, ...wish })))))
  }
</script>

<form onsubmit={submit}>
  {#if id}
    <p class="dim">{s.oldKeyEnds}</p>
  {:else}
    <label>{w.live.name}<input class="input" bind:value={values.name} required maxlength="60" autocomplete="off" /></label>
    {#if app !== 'listenbrainz'}<div><Choice label={w.live.whose} options={[[true, w.live.you], [false, w.live.someoneElse]]} value={values.own} onchoose={(is) => (values.own = is)} /></div>{/if}
  {/if}
  {#if hasMore}
    <label>
      {s.ownKey}<input class="input" bind:value={key} pattern={'\\s*[\\w\\-]{16,128}\\s*'} title={s.keyRule} autocomplete="off" autocapitalize="off" spellcheck="false" />
      <span class="small dim">{s.ownKeyText}</span>
    </label>
    <label>{s.keyWorks}<select class="input" bind:value={values.days}><option value={0}>{s.untilRevoked}</option>{#each DAYS as n (n)}<option value={n}>{s.forDays(n)}</option>{/each}</select></label>
  {:else}
    <button type="button" class="link" onclick={() => (hasMore = true)}>{s.keyOptions}</button>
  {/if}
  {#if id || values.days > 0}<p class="dim">{s.keyGap} {s.unreachable(app)}</p>{/if}
  <SaveStatus {draft} onreplace={oncancel} />
  <p><button class="button primary" disabled={draft.isSaving}>{s.next}</button> <button type="button" class="button plain" onclick={oncancel}>{w.cancel}</button></p>
</form>

<style>
  form,
  label {
    display: grid;
    gap: var(--s16);
  }

  label {
    gap: var(--s4);
  }
</style>
