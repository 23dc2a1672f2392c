<script lang="ts">
  import { type Geofence, list as listGeofences } from '../api/geofences'
  import { errorText } from '../api/http'
  import { addWebhook, EVENT_TYPES, type EventType, type NewWebhook, type PostResult, removeWebhook, testWebhook, type Webhook, webhooks } from '../api/webhooks'
  import { clock, recentDay } from '../words/format'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import GeofenceFilter from './GeofenceFilter.svelte'
  import Section from './Section.svelte'

  /** The addresses to which the lake posts what happens, and how that goes. */
  const s = w.settings.webhooks
  const REFRESH = 5000
  let all = $state.raw<Webhook[] | undefined>()
  let added = $state.raw<NewWebhook | undefined>()
  let leaving = $state.raw<Webhook | undefined>()
  let confirming = $state(false)
  let adding = $state(false)
  let url = $state('')
  let types = $state<EventType[]>(['position'])
  let geofences = $state.raw<Geofence[] | undefined>()
  let chosen = $state<string[]>([])
  let problem = $state('')
  let loadError = $state('')
  let busy = $state(false)

  $effect(() => {
    const load = () => webhooks().then((found) => ([all, loadError] = [found, '']), (e: unknown) => (loadError = errorText(e)))
    void load()
    const timer = setInterval(() => all?.length !== 0 && !document.hidden && load(), REFRESH)
    return () => clearInterval(timer)
  })

  const wantsCrossings = $derived(types.includes('enter') || types.includes('leave'))
  const needsGeofences = $derived(wantsCrossings || !!all?.some((h) => h.geofence.length))
  $effect(() => {
    if (needsGeofences) listGeofences().then((found) => (geofences = found), (e: unknown) => (problem = errorText(e)))
  })

  const geofenceName = (id: string) => (geofences ? (geofences.find((g) => g.id === id)?.name ?? s.deletedGeofence(id)) : id)
  const said = (r: PostResult) => (r.outcome === 'refused' ? s.refused(r.status) : s.outcomes[r.outcome])
  const wants = (h: Webhook) => [...h.type.map((t) => s.types[t]), ...(h.geofence.length ? [s.onlyAt(w.list(h.geofence.map(geofenceName)))] : []), ...h.device, ...(h.bbox.length ? [s.inBox] : []), s.delivered(h.delivered)].join(' · ')
  const toggle = (t: EventType) => (types = types.includes(t) ? types.filter((other) => other !== t) : [...types, t])

  async function change(action: () => Promise<unknown>) {
    if (busy) return
    busy = true
    problem = ''
    try {
      await action()
      all = await webhooks()
    } catch (e) {
      problem = errorText(e)
    }
    busy = false
  }

  function add(e: SubmitEvent) {
    e.preventDefault()
    void change(async () => {
      added = await addWebhook(url.trim(), types, wantsCrossings ? chosen : [])
      chosen = []
      url = ''
      adding = false
    })
  }
  const test = (h: Webhook) => change(async () => toasts.info(said(await testWebhook(h.id))))
  const remove = (h: Webhook) => change(() => removeWebhook(h.id))
</script>

{#snippet row(h: Webhook)}
  <div class="hook">
    <p>{h.url}</p>
    <p class="dim">{wants(h)}</p>
    {#if h.last}<p class={h.last.outcome === 'delivered' ? 'dim' : 'wrong'}>{w.settings.when(recentDay(h.last.at), clock(h.last.at))} · {said(h.last)}</p>{/if}
    {#if h.nextAttempt}<p class="dim">{s.waiting(h.waiting, clock(h.nextAttempt))}</p>{/if}
    {#if h.missed}<p class="wrong">{s.missed(h.missed)}</p>{/if}
  </div>
  <span class="tools" aria-busy={busy}>
    <button class="link" aria-label="{s.test}: {h.url}" onclick={() => test(h)}>{s.test}</button>
    <button class="link" disabled={busy} aria-label="{s.remove}: {h.url}" onclick={() => ([leaving, confirming] = [h, true])}>{s.remove}</button>
  </span>
{/snippet}

<Section title={s.title} items={all} {row} few={20} none={s.none}>
  {#if added && all?.some((h) => h.id === added?.id)}
    <label>{s.secret}<input class="input" readonly value={added.secret} onfocus={(e) => e.currentTarget.select()} {@attach (el) => el.focus()} /></label>
  {/if}
  <details bind:open={adding} data-testid="webhooks">
    <summary class="link">{s.add}</summary>
    <form onsubmit={add}>
      <input class="input" type="url" bind:value={url} placeholder="https://…" aria-label={s.address} aria-invalid={!!problem} required />
      <div role="group" aria-label={s.what}>
        {#each EVENT_TYPES as t (t)}<button type="button" class={['chip', { on: types.includes(t) }]} aria-pressed={types.includes(t)} onclick={() => toggle(t)}>{s.types[t]}</button>{/each}
      </div>
      {#if wantsCrossings && geofences}<GeofenceFilter {geofences} bind:chosen />{/if}
      {#if wantsCrossings || types.includes('position')}<p class="dim">{s.notice}</p>{/if}
      <p><button class="button" disabled={busy || !types.length}>{s.save}</button></p>
    </form>
  </details>
  {#if problem || loadError}<p class="wrong" role="alert">{problem || loadError}</p>{/if}
  {#if leaving}<ConfirmDialog bind:open={confirming} title={s.removeTitle} confirm={s.remove} onconfirm={() => leaving && remove(leaving)}>{s.removeText(leaving.url)}</ConfirmDialog>{/if}
</Section>

<style>
  .hook {
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  .hook p + p {
    font: var(--t13);
  }

  .tools {
    display: flex;
    gap: var(--s16);
  }

  [aria-busy='true'] button {
    color: var(--dim);
    cursor: progress;
  }

  [role='group'] {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
  }

  summary,
  label,
  form {
    padding-block: var(--s8);
  }

  @media (min-width: 701px) {
    details,
    label,
    [role='alert'] {
      padding-inline: var(--s12);
    }
  }

  form,
  label {
    display: grid;
    gap: var(--s8);
  }

  @media (max-width: 700px) {
    .tools {
      flex-direction: column;
      align-items: end;
    }
  }
</style>
