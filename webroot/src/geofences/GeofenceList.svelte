<script lang="ts">
  import Circle from '@lucide/svelte/icons/circle'
  import Pentagon from '@lucide/svelte/icons/pentagon'
  import Search from '@lucide/svelte/icons/search'
  import * as api from '../api/geofences'
  import { errorText } from '../api/http'
  import { matching, requestOfFile } from '../logic/geofences'
  import { saveAs } from '../settings/saveFile'
  import { href } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  interface Props {
    all: api.Geofence[]
    search: string
    ondraw: (kind: api.Shape['shape']) => void
    onimported: (created: api.Geofence[]) => void
    onpoint: (geofence: api.Geofence | undefined) => void
  }
  /** All geofences with who is inside, and the ways to add one. */
  let { all, search = $bindable(), ondraw, onimported, onpoint }: Props = $props()
  const s = w.geofences
  const PAGE = 50
  let shown = $state(PAGE)
  let problem = $state('')
  let isImporting = $state(false)
  let picker: HTMLInputElement

  const found = $derived(matching(all, search))

  async function importFile() {
    const file = picker.files?.[0]
    if (!file) return
    problem = ''
    isImporting = true
    try {
      const request = requestOfFile(await file.text(), file.name)
      if (!request) throw new Error(s.notGeoJson)
      const created = await api.create(request)
      toasts.info(s.imported(created.length))
      onimported(created)
    } catch (e) {
      problem = s.notImported(file.name, errorText(e))
    }
    isImporting = false
    if (picker) picker.value = ''
  }

  const download = () => api.download().then((file) => saveAs('geofences.geojson', file), (e: unknown) => (problem = errorText(e)))
</script>

<p class="above">
  <span>{all.length ? s.count(all.length) : ''}</span>
  {#if all.length}<button class="link" onclick={download}>{s.download}</button>{/if}
</p>
<h1>{w.pages.geofences}</h1>
{#if !all.length}<p class="lead">{s.none}</p>{/if}
<div class="actions">
  <button class="button primary" onclick={() => ondraw('circle')}><Circle size={18} strokeWidth={1.75} aria-hidden="true" />{s.add.circle}</button>
  <button class="button" onclick={() => ondraw('polygon')}><Pentagon size={18} strokeWidth={1.75} aria-hidden="true" />{s.add.polygon}</button>
  <button class="button" disabled={isImporting} onclick={() => picker.click()}>{s.import}</button>
  <input bind:this={picker} type="file" accept=".geojson,.json" hidden onchange={importFile} aria-label={s.import} data-testid="geofence-file" />
</div>
{#if problem}<p class="wrong" role="alert">{problem}</p>{/if}
{#if all.length}
  <label class="field"><Search size={18} strokeWidth={1.75} aria-hidden="true" /><input type="search" bind:value={search} placeholder={s.search} aria-label={s.search} /></label>
  <ol class="rows">
    {#each found.slice(0, shown) as g (g.id)}
      <li>
        <a href={href('geofences', g.id)} onpointerenter={() => onpoint(g)} onpointerleave={() => onpoint(undefined)} onfocus={() => onpoint(g)} onblur={() => onpoint(undefined)} data-testid="geofence">
          <bdi>{g.name}</bdi>
          {#if g.inside.length}<span class="small dim">{s.insideNow(w.list(g.inside.map((o) => o.name)))}</span>{/if}
        </a>
      </li>
    {/each}
  </ol>
  <p class="dim" role="status">{found.length ? '' : s.noMatch}</p>
  {#if found.length > shown}<button class="link" onclick={() => (shown += 4 * PAGE)}>{s.more(found.length - shown)}</button>{/if}
{:else}
  <h2>{s.useTitle}</h2>
  <p>{s.useEvents} <a class="link" href="#/settings/connections">{s.addWebhook}</a></p>
  <p>{s.useHistory}</p>
  <p>{s.useDevice} <a class="link" href="#/devices">{w.live.connect.title}</a></p>
{/if}

<style>
  .lead,
  .wrong,
  h2 ~ p {
    margin-top: var(--s8);
    overflow-wrap: anywhere;
  }

  h2 {
    margin-top: var(--s24);
  }

  .field {
    margin: var(--s16) 0 var(--s8);
  }

  li a {
    display: grid;
    margin-inline: calc(-1 * var(--s8));
    padding: var(--s8);
    overflow-wrap: anywhere;
  }

  li a:is(:hover, :focus-visible) {
    background: var(--press);
  }
</style>
