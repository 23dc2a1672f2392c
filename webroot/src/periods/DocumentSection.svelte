<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text'
  import { formatDay, formatTitle } from '../logic/documents'
  import LoadState from '../mail/LoadState.svelte'
  import { linkToDocument } from '../state/router.svelte'
  import { w } from '../words'
  import type { PeriodDocuments } from './documents.svelte'

  /** The documents of a day, trip or year; nothing if there are none. */
  let { documents, hasDates = true }: { documents: PeriodDocuments; hasDates?: boolean } = $props()

  const list = $derived(documents.loaded.value)
</script>

{#if documents.total || documents.loaded.error}
  <section data-testid="period-documents">
    <h2>{w.pages.documents}</h2>
    <LoadState of={documents.loaded} />
    <ul>
      {#each list?.documents ?? [] as file (file.id)}
        <li>
          <a href={linkToDocument(file.id)} title={formatTitle(file)}>
            <FileText size={18} strokeWidth={1.75} aria-hidden="true" />
            <bdi>{formatTitle(file)}</bdi>
            <span class="dim small num">{hasDates ? formatDay(file) : file.source === 'file' ? w.documents.types[file.type] : w.documents.sources[file.source]}</span>
          </a>
        </li>
      {/each}
    </ul>
    {#if list?.next}<button class="link" aria-busy={documents.loaded.isExtending} onclick={documents.showMore}>{w.periods.moreDocuments}</button>{/if}
  </section>
{/if}

<style>
  section {
    margin: var(--s24) 0;
  }

  a {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s8);
    padding: var(--s4) 0;
  }

  a:hover bdi {
    text-decoration: underline;
  }

  bdi {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
