<script lang="ts">
  import type { GroupRow } from '../api/answers'
  import { linkGroup } from '../answers/links'
  import { loadAnswer } from '../answers/load'
  import LoadState from '../mail/LoadState.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { dayOf, isoOf } from '../words/format'
  import type { Days } from './documents.svelte'

  /** The people in the photos and past appointments of some days, those with most days first; nothing if there are none. */
  let { days }: { days: Days } = $props()

  const MOST = 12
  const last = $derived(isoOf(dayOf(days.to) - 1))
  const query = $derived({ operation: 'rank', subject: 'encounters', by: 'person', measure: 'days', from: days.from, to: last } as const)
  const loaded = loadAnswer(() => (lake.summary?.features['media'] || lake.summary?.features['event'] ? { ...query, limit: MOST } : undefined))
  const answer = $derived(loaded.value?.answer)
  const people = $derived(answer?.rows?.filter((row): row is GroupRow => !('start' in row)) ?? [])
  const isIndexing = $derived(loaded.value?.unanswered?.reason === 'indexing')
  const others = $derived((answer?.total_rows ?? 0) - people.length)
</script>

{#if people.length || loaded.error || isIndexing}
  <section data-testid="period-people">
    <h2>{w.periods.people}</h2>
    <LoadState of={loaded} />
    {#if isIndexing}<p class="dim" role="status">{w.browse.indexing}</p>{/if}
    <ul>
      {#each people as person, i (i)}
        <li><a class="chip" href={linkGroup(query, person)}><bdi>{person.name}</bdi>{#if last > days.from} <span class="dim num">{w.days(person.value)}</span>{/if}</a></li>
      {/each}
      {#if others > 0}<li class="dim">{w.periods.morePeople(others)}</li>{/if}
    </ul>
    <p class="small dim">{w.periods.peopleSource}</p>
  </section>
{/if}

<style>
  section {
    margin: var(--s24) 0;
  }

  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s8);
    margin: var(--s8) 0;
  }

  bdi {
    max-width: 200px;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
