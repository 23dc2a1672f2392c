<script lang="ts">
  import { untrack } from 'svelte'
  import * as api from '../api/devices'
  import { errorText } from '../api/http'
  import { freeName } from '../logic/live'
  import Choice from '../parts/Choice.svelte'
  import { devices } from '../state/devices.svelte'
  import { w } from '../words'

  interface Props {
    app: api.App
    /** The device that gets a new key; without it one is added. */
    id: string | undefined
    onissued: (issued: api.Issued) => void
    oncancel: () => void
  }
  /** What has to be known before a key is made. */
  let { app, id, onissued, oncancel }: Props = $props()
  const s = w.live.connect
  const DAYS = [1, 7, 30, 365]
  let name = $state(untrack(() => freeName(app, devices.all?.map((d) => d.name) ?? [])))
  let own = $state(true)
  let key = $state('')
  let days = $state(0)
  let hasMore = $state(untrack(() => !!id || app === 'dawarich'))
  let busy = $state(false)
  let wrong = $state('')

  async function submit(e: SubmitEvent) {
    e.preventDefault()
    const wish = { ...(key && { key }), ...(days > 0 && { expires: new Date(Date.now() + days * 86_400_000).toISOString() }) }
    busy = true
    try {
      await devices.after(async () => onissued(await (id ? api.replaceKey(id, wish) : api.add({ name, app, own, ...wish }))))
    } catch (error) {
      wrong = errorText(error)
    }
    busy = false
  }
</script>

<form onsubmit={submit}>
  {#if id}
    <p class="dim">{s.oldKeyEnds}</p>
  {:else}
    <label>{w.live.name}<input class="input" bind:value={name} required maxlength="60" autocomplete="off" /></label>
    {#if app !== 'listenbrainz'}<div><Choice label={w.live.whose} options={[[true, w.live.you], [false, w.live.someoneElse]]} value={own} onchoose={(is) => (own = is)} /></div>{/if}
  {/if}
  {#if hasMore}
    <label>
      {s.ownKey}<input class="input" bind:value={key} pattern={'\\s*[\\w\\-]{16,128}\\s*'} title={s.keyRule} autocomplete="off" autocapitalize="off" spellcheck="false" />
      <span class="small dim">{s.ownKeyText}</span>
    </label>
    <label>{s.keyWorks}<select class="input" bind:value={days}><option value={0}>{s.untilRevoked}</option>{#each DAYS as n (n)}<option value={n}>{s.forDays(n)}</option>{/each}</select></label>
  {:else}
    <button type="button" class="link" onclick={() => (hasMore = true)}>{s.keyOptions}</button>
  {/if}
  {#if id || days > 0}<p class="dim">{s.keyGap} {s.unreachable(app)}</p>{/if}
  <p class="wrong" role="alert">{wrong}</p>
  <p><button class="button primary" disabled={busy}>{s.next}</button> <button type="button" class="button plain" onclick={oncancel}>{w.cancel}</button></p>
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
