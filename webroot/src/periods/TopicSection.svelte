<script lang="ts">
  import { listTopicRecords, summariseTopic } from '../api/topics'
  import { destination, kindLabel } from '../logic/search-rows'
  import { formatRoute } from '../logic/url'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import TopLists from '../parts/TopLists.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { dayOf, hereOn, shortDayAndYear, today } from '../words/format'
  import type { Days } from './documents.svelte'

  /** The number of films or notes of some days, with the top films or the latest notes; nothing if there are none. */
  let { topic, days }: { topic: 'films' | 'notes'; days: Days } = $props()

  const LATEST = 5
  const s = w.browse
  const filter = $derived({ from: hereOn(dayOf(days.from)).start, to: hereOn(dayOf(days.to)).start, zone: hereOn(today()).zone, service: undefined, row: undefined })
  const loaded = new Loaded({ key: () => JSON.stringify([topic, filter]), load: (signal) => summariseTopic(topic, filter, signal), isPending: ({ indexing }) => indexing })
  const notes = new Loaded({ key: () => JSON.stringify([topic, filter]), load: async (signal) => (topic === 'notes' ? listTopicRecords(topic, { ...filter, limit: LATEST }, undefined, signal) : undefined), isPending: (page) => !!page?.indexing })
  const linkTo = (options: Record<string, string>) => formatRoute({ page: 'browse', id: topic, range: days, options })
  const top = $derived((loaded.value?.top ?? []).map((one) => ({ ...one, href: linkTo({ row: one.id }) })))
  const lists = $derived([...new Set(top.map(({ list }) => list))].map((list) => ({ key: list, title: s.lists[list], rows: top.filter((one) => one.list === list) })))
</script>

{#if loaded.value?.total || loaded.error}
  <section data-testid="period-{topic}">
    <h2>{s.topics[topic]} {#if loaded.value}<a class="link" href={linkTo({})}>{s.counts[topic](loaded.value.total)}</a>{/if}</h2>
    <LoadState of={loaded} />
    {#if lists.length}<TopLists {lists} describe={s.counts[topic]} />{/if}
    {#each notes.value?.results ?? [] as note (note.id)}
      <a class="note" href={formatRoute(destination(note, lake.life) ?? { page: 'search', search: { record: note.id } })}><bdi>{note.title || note.snippet || kindLabel(note.kind)}</bdi> <span class="dim small num">{note.date && shortDayAndYear(dayOf(note.date))}</span></a>
    {/each}
  </section>
{/if}

<style>
  section {
    margin: var(--s24) 0;
  }

  .note {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s8);
    padding: var(--s4) 0;
  }

  .note:hover bdi {
    text-decoration: underline;
  }

  bdi {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  h2 {
    display: flex;
    justify-content: space-between;
    gap: var(--s16);
  }
</style>
