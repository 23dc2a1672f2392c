<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus'
  import { errorText } from '../api/http'
  import { deleteMap, forgetTileServer, setTileServer } from '../api/maps'
  import { bytes } from '../words/format'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import StreetLabels from '../places/StreetLabels.svelte'
  import { FormDraft } from '../state/form-draft.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { streets } from '../state/streets.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { isShown, type StreetMap } from '../streets/maps'
  import { OFFERS } from '../streets/offers'
  import { named } from '../upload/dropped'
  import { uploads } from '../upload/uploads.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'
  import StreetsPreset from './StreetsPreset.svelte'

  /** Street maps: files that the lake keeps, or a server that it asks. */
  const s = w.settings.streets
  let input = $state<HTMLInputElement>()
  /** A key can be in any part of the address, so it is never stored. */
  const draft = new FormDraft('tile-server', () => ({ url: '', host: streets.all.server?.host ?? '', tiles: streets.all.server?.tiles ?? '' }), { context: ['host', 'tiles'], isSecret: () => true })
  let problem = $state('')
  let busy = $state(false)

  $effect(() => void streets.load())

  const isWanted = $derived(router.route.id === 'streets')
  const scroll = (el: HTMLElement) => {
    if (isWanted) el.scrollIntoView({ block: 'start' })
  }

  async function change(action: () => Promise<unknown>, said: string) {
    busy = true
    problem = ''
    try {
      await action()
      await streets.reload()
      toasts.info(said)
    } catch (e) {
      problem = errorText(e)
    }
    busy = false
  }
  const remove = (map: StreetMap) => change(() => deleteMap(map.name), s.removed(map.name))
  async function useServer(e: SubmitEvent) {
    e.preventDefault()
    await draft.save(() => setTileServer(draft.values.url.trim(), '', draft.seen.tiles).then(() => streets.reload()))
    if (draft.conflict) await streets.reload()
  }
</script>

{#snippet row(map: StreetMap)}
  <span>{map.name} <span class="dim num">{bytes(map.bytes)}</span>{#if !isShown(map)}<br /><span class="wrong">{map.problem}</span>{/if}</span>
  {#if lake.isOwner}<button class="link" disabled={busy} onclick={() => remove(map)} aria-label="{s.remove}: {map.name}">{s.remove}</button>{/if}
{/snippet}

<Section title={s.title} items={streets.loaded ? streets.all.maps : undefined} {row} none={s.none}>
  <div {@attach scroll} data-testid="streets">
    {#if lake.isOwner}
      {#if streets.all.server}
        <p class="line"><span>{s.from(streets.all.server.host)} <span class="dim">{s.notice}</span></span><button class="link" disabled={busy} onclick={() => change(forgetTileServer, s.forgotten)}>{s.forget}</button></p>
      {:else if streets.loaded}
        <div class="preset"><StreetsPreset /></div>
      {/if}
      <p class="line"><button class="button" onclick={() => input?.click()}><Plus size={18} strokeWidth={1.75} />{s.add}</button></p>
      <input bind:this={input} type="file" accept=".pmtiles" multiple hidden aria-label={s.add} onchange={(e) => { uploads.add(named(e.currentTarget.files ?? [])); e.currentTarget.value = '' }} data-testid="street-files" />
      <details open={isWanted}>
        <summary class="link">{s.where}</summary>
        <ul>
          {#each OFFERS as o (o.name)}<li><a class="link" href={o.url} target="_blank" rel="noreferrer noopener">{o.name}</a> {s.offers[o.name]}<code>{o.command}</code></li>{/each}
          <li class="dim">{s.mbtiles}</li>
        </ul>
        {#if !streets.all.server || draft.isChanged}
          <h3>{s.server}</h3>
          <form onsubmit={useServer} data-testid="tile-server">
            <input class="input" type="url" bind:value={draft.values.url} placeholder="https://…/{'{z}/{x}/{y}'}.mvt" aria-label={s.address} aria-invalid={!!draft.error} required />
            <button class="button" disabled={busy} aria-busy={draft.isSaving}>{s.use}</button>
            <SaveStatus {draft} describe={({ url, host }, isSaved) => (isSaved ? host : url)} onreplace={() => draft.isSaving || draft.leave()} />
          </form>
          <p class="dim">{s.notice}</p>
        {/if}
      </details>
      <p class="wrong" role="alert">{problem}</p>
    {/if}
    <StreetLabels />
  </div>
</Section>

<style>
  .preset {
    padding: 0 var(--s12);
  }

  li {
    padding: var(--s8) 0;
    text-wrap: pretty;
  }

  code {
    display: block;
    overflow-x: auto;
    margin-top: var(--s4);
    padding: var(--s8) var(--s12);
    border-radius: var(--r);
    background: var(--press);
    font-size: 0.8125rem;
    white-space: nowrap;
  }

  summary {
    padding: var(--s8) 0;
  }

  h3 {
    margin: var(--s12) 0 var(--s8);
  }

  form {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
    margin-bottom: var(--s8);
  }

  form input {
    flex: 1;
    min-width: 0;
  }
</style>
