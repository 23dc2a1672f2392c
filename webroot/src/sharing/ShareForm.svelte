<script lang="ts">
  import { listZones } from '../api/privacy-zones'
  import { type CreatedShare, createShare, previewRequest } from '../api/shares'
  import Trouble from '../devices/Trouble.svelte'
  import { isOwnTracker } from '../logic/live'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import Switch from '../parts/Switch.svelte'
  import { hasPhotos } from '../photos/loaded.svelte'
  import { devices } from '../state/devices.svelte'
  import { w } from '../words'
  import { sharingError } from './errors'
  import type { LinkDraft } from './link-draft.svelte'
  import { lifetimeText, LIMITS } from './links'
  import PhotoPicker from './PhotoPicker.svelte'
  import PlaceSwitches from './PlaceSwitches.svelte'
  import PreviewDialog from './PreviewDialog.svelte'
  import ShareSummary from './ShareSummary.svelte'

  /** The fields of a new link. A refusal of the server leaves them as they are. */
  let { draft, oncreated }: { draft: LinkDraft; oncreated: (share: CreatedShare) => void } = $props()
  const s = w.sharing.form
  const id = $props.id()
  let problem = $state('')
  const values = $derived(draft.form.values)
  const busy = $derived(draft.form.isSaving)
  let isPreviewing = $state(false)
  /** Undefined while it is unknown. */
  let hasZone = $state<boolean | undefined>()
  listZones().then((all) => (hasZone = all.some((zone) => zone.enabled)), (e: unknown) => (problem = sharingError(e)))

  /** The hidden places and the chosen photos are only known once the days have been checked. */
  const isReady = $derived(draft.hasValidScope && (draft.isLive || !!draft.checked) && (!draft.album || draft.photos.length > 0))

  $effect(() => draft.check())

  async function create(e: SubmitEvent) {
    e.preventDefault()
    if (busy || !isReady) return
    problem = ''
    const send = async () => {
      oncreated(await createShare({ ...draft.request(), ...(draft.password && { password: draft.password }) }))
      draft.form.discard()
    }
    await draft.form.save(send, (refusal) => (draft.checkAgain(), sharingError(refusal)))
  }
</script>

<form onsubmit={create} aria-busy={busy}>
  {#if hasZone === false}<Trouble>{w.sharing.summary.noZone} <a class="link" href="#/zones">{w.sharing.summary.editZones}</a></Trouble>{/if}
  {#if draft.isLive}
    <label>
      <span class="small dim">{w.family.device}</span>
      <select class="input" bind:value={values.device}>
        <option value="">{w.family.newest}</option>
        {#each devices.all?.filter(isOwnTracker) ?? [] as d (d.id)}<option value={d.id}>{d.name}</option>{/each}
      </select>
    </label>
  {:else if !draft.album}
    <div class="pair">
      <label><span class="small dim">{s.from}</span><input class="input" type="date" max="9999-12-31" bind:value={values.from} required /></label>
      <label><span class="small dim">{s.to}</span><input class="input" type="date" max="9999-12-31" bind:value={values.to} aria-invalid={!!draft.daysProblem} required /></label>
    </div>
    {#if draft.daysProblem}<p class="wrong" role="alert">{draft.daysProblem}</p>{/if}
  {/if}
  <label><span class="small dim">{s.title}</span><input class="input" bind:value={values.title} placeholder={draft.album?.name} maxlength={LIMITS.title} /></label>
  <div class="pair">
    <label>
      <span class="small dim">{s.expires}</span>
      <select class="input" bind:value={values.lifetime}>{#each draft.lifetimes as minutes (minutes)}<option value={minutes}>{lifetimeText(minutes)}</option>{/each}</select>
    </label>
    <!-- Not a password field: its owner has to pass it on, and a browser must not take it for the password of the account. -->
    <label>
      <span class="small dim">{s.password}</span>
      <input class="input" bind:value={draft.password} minlength={LIMITS.shortestPassword} maxlength={LIMITS.longestPassword} autocomplete="off" autocapitalize="off" spellcheck="false" aria-describedby={id} />
    </label>
  </div>
  <p class="small dim" {id} hidden={!draft.password}>{s.passwordHint(LIMITS.shortestPassword)}</p>
  {#if draft.hasValidScope && draft.places.length}<PlaceSwitches {draft} />{/if}
  {#if !draft.isLive && hasPhotos()}
    {#if !draft.album}<Switch name={s.photos} on={draft.hasPhotos} onswitch={(on) => (values.hasPhotos = on)} />{/if}
    {#if draft.hasPhotos && draft.checked}
      {#if !draft.album || draft.offered.length}
        <PhotoPicker offered={draft.offered} fromChats={draft.checked.choices.chat_photos} chosen={draft.photos} hint={draft.album ? w.sharing.album.copies : w.sharing.picker.copies} onchoose={(ids) => (draft.photos = ids)} />
      {/if}
    {:else if draft.hasPhotos && draft.hasValidScope && !draft.checkError}
      <div class="skeleton"></div>
    {/if}
  {/if}
  <ShareSummary {draft} hasZone={!!hasZone} />
  <div class="foot">
    <SaveStatus draft={draft.form} />
    {#if problem}<p class="wrong" role="alert">{problem}</p>{/if}
    <button type="button" class="button" disabled={!isReady} onclick={() => (isPreviewing = true)}>{w.sharing.preview}</button>
    <button class="button primary" disabled={!isReady}>{busy ? s.creating : s.create}</button>
  </div>
</form>
{#if isPreviewing}<PreviewDialog load={() => previewRequest(draft.request())} onclose={() => (isPreviewing = false)} />{/if}

<style>
  form,
  .pair {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s8);
  }

  .pair {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: end;
  }

  .skeleton {
    height: 136px;
  }

  /* The buttons stay in view while the dialog scrolls. */
  .foot {
    position: sticky;
    bottom: calc(-1 * var(--s16));
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--s8);
    margin-bottom: calc(-1 * var(--s16));
    padding: var(--s8) 0 var(--s16);
    background: var(--sheet);
  }

  .foot p {
    width: 100%;
  }
</style>
