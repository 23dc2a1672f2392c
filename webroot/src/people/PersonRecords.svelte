<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import type { History } from '../api/people'
  import { PERSON_KINDS, recordRows } from '../logic/people'
  import { kindTitle, mergeRows } from '../logic/search-rows'
  import { formatRoute } from '../logic/url'
  import LoadState from '../mail/LoadState.svelte'
  import PhotoResults from '../search/PhotoResults.svelte'
  import ResultRow from '../search/ResultRow.svelte'
  import { w } from '../words'
  import { count } from '../words/format'
  import { filterRecords, isFolded, recordFilter, type RecordPages, RECORDS_ID, ROWS } from './records.svelte'

  /** The records of all sources in one list by date. */
  let { person, pages }: { person: History; pages: RecordPages } = $props()

  const { kind, year } = $derived(recordFilter())
  const hits = $derived(pages.value?.results ?? [])
  const rows = $derived(kind === 'media' ? mergeRows([], hits) : recordRows(hits, isFolded(kind) && !!pages.value?.next))
  const counts = $derived(year ? person.years.find((one) => String(one.year) === year)?.kinds : Object.fromEntries(person.kinds.map((one) => [one.kind, one.records])))
  let length = $derived.by(() => {
    void [kind, year]
    return ROWS
  })

  function more() {
    length += ROWS
    if (rows.length < length && pages.value?.next) pages.more()
  }
</script>

<section id={RECORDS_ID} tabindex="-1" aria-label={w.people.history} data-testid="person-records">
  <h2>{w.people.history}</h2>
  <div class="actions filters">
    <button class="chip" aria-pressed={!kind} onclick={() => filterRecords({ kind: '' })}>{w.people.allKinds}</button>
    {#each PERSON_KINDS.filter((one) => counts?.[one] || one === kind) as one (one)}
      <button class="chip" aria-pressed={one === kind} onclick={() => filterRecords({ kind: one })}>{kindTitle(one)} <span class="dim num">{count(counts?.[one] ?? 0)}</span></button>
    {/each}
    {#if year}<button class="chip on" aria-label={w.search.removeFilter(year)} onclick={() => filterRecords({ year: '' }, true)}>{year}<X size={16} strokeWidth={1.75} aria-hidden="true" /></button>{/if}
    {#if counts?.['message']}<a class="button plain" href={formatRoute({ page: 'mail', options: { person: person.id } })}>{w.people.threads}</a>{/if}
  </div>
  <LoadState of={pages} />
  {#if pages.value && !rows.length}<p class="dim" role="status">{w.people.noneFiltered}</p>{/if}
  {#if kind === 'media'}
    <PhotoResults {rows} />
  {:else}
    <ul>
      {#each rows.slice(0, length) as row (row.key)}
        <ResultRow {row} href={formatRoute(row.to ?? { page: 'search', search: { record: row.id } })} selected={false} showKind={false} />
      {/each}
    </ul>
  {/if}
  {#if pages.value?.next || length < rows.length}<p class="actions"><button class="button" aria-busy={pages.isExtending} onclick={more}>{w.people.earlier}</button></p>{/if}
</section>

<style>
  /* The page keeps its scroll position while another filter loads. */
  section {
    min-height: 80dvh;
    outline: 0;
    scroll-margin: var(--s16);
  }

  .filters {
    margin: 0 0 var(--s12);
  }
</style>
