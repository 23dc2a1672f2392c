<script lang="ts">
  import type { Answer } from '../api/answers'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import EvidenceRow from './EvidenceRow.svelte'
  import { isVenue, translatePlace } from './names'

  /** The records behind an answer that has no rows of its own, and the place or person that it is about. */
  let { answer }: { answer: Answer } = $props()

  const FIRST = 3
  let isExpanded = $state(false)
  const query = $derived(answer.interpretation)
  /** An answer with a date is one record, which comes first. */
  const records = $derived(answer.date ? answer.evidence.slice(0, 1) : answer.evidence)
</script>

<div>
  <h2 class="dim small">{w.answers.evidence}</h2>
  <ol class="rows" data-testid="evidence">
    {#each isExpanded ? records : records.slice(0, FIRST) as record, i (i)}<li><EvidenceRow {query} {record} /></li>{/each}
  </ol>
  <p>
    {#if records.length > FIRST}<button class="link" aria-expanded={isExpanded} onclick={() => (isExpanded = !isExpanded)}>{isExpanded ? w.search.fewer : w.search.more}</button>{/if}
    {#if query.place && isVenue(query)}<a class="link" href={href('place', query.place_id)}>{translatePlace(query.place)}</a>{/if}
    {#if query.person_id && query.subject !== 'birthdays'}<a class="link" href={href('people', query.person_id)}>{query.person}</a>{/if}
  </p>
</div>

<style>
  h2 {
    font: var(--t13);
  }

  p {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4) var(--s16);
  }
</style>
