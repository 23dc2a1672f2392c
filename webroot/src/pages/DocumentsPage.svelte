<script lang="ts">
  import Info from '@lucide/svelte/icons/info'
  import Search from '@lucide/svelte/icons/search'
  import { onMount, untrack } from 'svelte'
  import { type DocumentList, listDocuments, readExtraction } from '../api/documents'
  import Tile from '../documents/Tile.svelte'
  import { formatRoute } from '../logic/url'
  import { Loaded, refill } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import MediaNotice from '../photos/MediaNotice.svelte'
  import { lake } from '../state/lake.svelte'
  import { Polled } from '../state/polled.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { count } from '../words/format'

  const FILTERS = ['type', 'year', 'source'] as const
  type Filter = (typeof FILTERS)[number]
  const TOOLS = [['poppler-utils', 'needs-poppler'], ['catdoc', 'needs-catdoc']] as const
  const d = w.documents
  let find = $state('')

  const filter = $derived(Object.fromEntries(Object.entries(router.route.options ?? {}).filter(([name, value]) => value && FILTERS.some((known) => known === name))))
  const isFiltered = $derived(Object.keys(filter).length > 0)
  const status = new Polled(readExtraction, 3000)
  const pending = $derived(status.latest?.pending ?? 0)
  const loaded = new Loaded<DocumentList>({
    key: () => JSON.stringify(filter),
    load: async (signal, shown) =>
      refill(await listDocuments(filter, null, signal), (all) => !!all.next && all.documents.length < (shown?.documents.length ?? 0), (all) => loadMore(all, signal)),
    isPending: (all) => pending > 0 || all.documents.some((file) => file.state === 'pending'),
  })
  const list = $derived(loaded.value)
  /** Other pages count the imported files. This list adds attachments and leaves out copies, so it explains both. */
  const files = $derived(list?.sources['file'] ?? 0)
  const attached = $derived(list && !isFiltered ? list.total - files : 0)
  const unlisted = $derived(list && !isFiltered && !pending ? (lake.summary?.features['document'] ?? 0) - files : 0)
  const isExtracting = $derived(pending > 0)

  onMount(() => status.poll())
  $effect(() => {
    if (isExtracting) untrack(loaded.retry)
  })

  async function loadMore(shown: DocumentList, signal: AbortSignal): Promise<DocumentList> {
    const page = await listDocuments(filter, shown.next, signal)
    return { ...page, documents: [...shown.documents.filter(({ id }) => !page.documents.some((file) => file.id === id)), ...page.documents] }
  }

  /** The selected value is listed even if no document has it. */
  function listChoices(name: Filter): [value: string, text: string][] {
    const counts = list?.[`${name}s`] ?? {}
    const names: Record<string, string> = name === 'year' ? { 0: d.undated } : d[`${name}s`]
    const values = [...new Set([...Object.keys(counts), filter[name] ?? ''])].filter(Boolean)
    values.sort((a, b) => (name === 'year' ? Number(b) - Number(a) : a.localeCompare(b)))
    return values.map((value) => [value, `${names[value] ?? value}${list ? ` (${count(counts[value] ?? 0)})` : ''}`])
  }

  function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    router.navigate({ page: 'search', find })
  }
</script>

<div class="page" data-idle={loaded.isSettled}>
  <header>
    <h1>{w.pages.documents}</h1>
    <p class="dim num" role="status">{!list?.total ? '' : attached > 0 ? d.withAttachments(list.total, attached) : d.count(list.total)}</p>
  </header>
  {#if isFiltered || list?.total !== 0}
    <div class="filters">
      <form class="field" role="search" {onsubmit}><Search size={18} strokeWidth={1.75} aria-hidden="true" /><input type="search" required placeholder={d.search} aria-label={d.search} bind:value={find} /></form>
      {#each FILTERS as name (name)}
        <label><span class="dim small">{d.filters[name]}</span>
          <select class="input" value={filter[name] ?? ''} onchange={(e) => router.update({ options: { ...filter, [name]: e.currentTarget.value } })} data-testid="documents-{name}">
            <option value="">{d.all}</option>
            {#each listChoices(name) as [value, text] (value)}<option {value}>{text}</option>{/each}
          </select>
        </label>
      {/each}
      {#if isFiltered}<a class="button plain" href="#/documents">{w.mail.clear}</a>{/if}
    </div>
  {/if}
  {#each TOOLS as [tool, reason] (tool)}
    {#if status.latest?.missingTools.includes(tool)}<p class="note" data-testid="missing-tool"><Info size={20} strokeWidth={1.75} aria-hidden="true" />{d.states[reason]}</p>{/if}
  {/each}
  {#if list?.documents.some((file) => file.state === 'unavailable')}<MediaNotice />{/if}
  {#if pending}<p class="dim small num">{d.extracting(pending)}</p>{/if}
  <LoadState of={loaded} />
  {#if list?.documents.length}
    <ul>{#each list.documents as file (file.id)}<li><Tile {file} /></li>{/each}</ul>
    {#if list.next}<p><button class="button" aria-busy={loaded.isExtending} onclick={() => loaded.extend(loadMore)}>{d.more}</button></p>{/if}
  {:else if list && isFiltered}
    <p class="dim">{d.noMatch}</p>
  {:else if list && !pending}
    <p class="lead dim">{d.none}</p>
    <p><a class="button primary" href="#/add">{w.bar.addData}</a></p>
  {/if}
  {#if unlisted > 0}<p class="dim" data-testid="unlisted">{d.unlisted(unlisted)} <a class="link" href={formatRoute({ page: 'search', search: { kind: 'document' } })}>{d.findAll}</a></p>{/if}
</div>

<style>
  .page > * + * {
    margin-top: var(--s16);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s16);
  }

  .filters {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--s8);
  }

  form {
    flex: 2 1 280px;
  }

  label {
    flex: 1 1 96px;
    max-width: 220px;
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(168px, 40vw), 1fr));
    gap: var(--s24) var(--s16);
  }
</style>
