<script lang="ts">
  import type { AnswerOutcome, HistoryQuery } from '../api/answers'
  import LoadState from '../mail/LoadState.svelte'
  import Rich from '../parts/Rich.svelte'
  import { places } from '../state/places.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import { BOLD_MARK } from '../words/answer-phrases'
  import { dayOf, shortDayAndYear } from '../words/format'
  import AnswerRows from './AnswerRows.svelte'
  import { linkRecord } from './links'
  import { loadAnswer } from './load'
  import { describeAnswer, describeGaps, describeQuery, isVenue, nameRecord, translatePlace } from './wording'

  /** The answer to a search, or why it has none. Create it again for another search. */
  let { outcome }: { outcome: AnswerOutcome } = $props()

  let chosen = $state.raw<HistoryQuery | undefined>()
  const followUp = $derived(chosen ?? (outcome.unanswered?.reason === 'late' ? outcome.unanswered.interpretation : undefined))
  const loaded = loadAnswer(() => followUp)
  const { answer, unanswered } = $derived<AnswerOutcome>(followUp ? (loaded.value ?? {}) : outcome)
  const query = $derived((answer ?? unanswered)?.interpretation ?? followUp)
  const candidates = $derived(unanswered?.candidates ?? outcome.unanswered?.candidates ?? [])
  const evidence = $derived.by(() => {
    if (!answer || answer.rows?.length) return []
    return answer.date ? answer.evidence.slice(0, 1) : [...new Map(answer.evidence.map(({ date }) => [date, { date, name: '' }])).values()]
  })

  /** Several places of one name have no ID, like a town. That of one of them makes the text say "at" instead of "in". */
  function markVenue(asked: HistoryQuery): HistoryQuery {
    const venue = places.all?.find(({ name, town }) => name !== town && `${asked.place},`.startsWith(`${name},`))
    return venue ? { place_id: venue.id, ...asked } : asked
  }
</script>

<section class="card" aria-label={w.answers.title} data-testid="answer">
  {#if !loaded.error}
    <p class="lead" role="status" data-testid="answer-sentence">
      {#if answer}<Rich text={describeAnswer({ ...answer, interpretation: markVenue(answer.interpretation) })} mark={BOLD_MARK} />{:else}{w.answers.reasons[unanswered?.reason ?? 'late']}{/if}
    </p>
  {/if}
  {#if query}<p class="dim small">{w.answers.understood} {describeQuery(markVenue(query))}</p>{/if}
  {#if candidates.length}
    <p class="links">
      {#each candidates as { name, detail, interpretation }, i (i)}
        <button class="chip" aria-pressed={JSON.stringify(interpretation) === JSON.stringify(chosen)} onclick={() => (chosen = interpretation)}>{w.placeName(name)}{detail ? ` (${translatePlace(detail)})` : ''}</button>
      {/each}
    </p>
  {/if}
  {#if followUp}<LoadState of={loaded} />{/if}
  {#if answer && query}
    {@const gaps = describeGaps(answer)}
    {#if gaps}<p class="dim">{gaps}</p>{/if}
    {#if answer.rows?.length}<div><AnswerRows {answer} /></div>{/if}
    {#if evidence.length}
      <p class="links">
        <span class="dim">{w.answers.evidence}</span>
        {#each evidence as record (record.date)}
          {@const name = record.name && ![query.place, query.person].includes(record.name) && nameRecord(query, record.name)}
          <a class="link" href={linkRecord(query, record)}>{shortDayAndYear(dayOf(record.date))}{name ? `: ${name}` : ''}</a>
        {/each}
        {#if query.place && isVenue(query)}<a class="link" href={href('place', query.place_id)}>{translatePlace(query.place)}</a>{/if}
        {#if query.person_id}<a class="link" href={href('people', query.person_id)}>{query.person}</a>{/if}
      </p>
    {/if}
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--s8);
    max-width: 800px;
    margin: var(--s8) 0 var(--s24);
    padding: var(--s16);
    overflow-wrap: anywhere;
  }

  .links {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4) var(--s16);
  }

  .chip {
    height: auto;
    min-height: var(--control);
    white-space: normal;
  }
</style>
