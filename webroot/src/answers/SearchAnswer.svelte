<script lang="ts">
  import type { AnswerOutcome, HistoryQuery } from '../api/answers'
  import LoadState from '../mail/LoadState.svelte'
  import Rich from '../parts/Rich.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import { BOLD_MARK } from '../words/answer-phrases'
  import AnchorLine from './AnchorLine.svelte'
  import AnswerRows from './AnswerRows.svelte'
  import Evidence from './Evidence.svelte'
  import { describeQuery, listSides } from './interpretation'
  import { linkPhotoContent } from './links'
  import { loadAnswer } from './load'
  import { translatePlace } from './names'
  import { describeAnchorChoice, findRelated } from './relations'
  import { markVenue } from './venues'
  import { describeAnswer, describeNotes } from './wording'

  interface Props {
    outcome: AnswerOutcome
    correctedQuestion?: string | undefined
    /** Labels a card that is one of several on the page. */
    caption?: string
    /** Called when an answer is shown, which may be later than the search or after a choice. */
    onanswer?: () => void
  }
  /** The answer to a search, or why it has none. Create it again for another search. */
  let { outcome, correctedQuestion, caption, onanswer }: Props = $props()

  let chosen = $state.raw<HistoryQuery | undefined>()
  const followUp = $derived(chosen ?? (outcome.unanswered?.reason === 'late' ? outcome.unanswered.interpretation : undefined))
  const loaded = loadAnswer(() => followUp)
  const { answer, unanswered, scans_pending: hasPendingScans } = $derived<AnswerOutcome>(followUp ? (loaded.value ?? {}) : outcome)
  const query = $derived((answer ?? unanswered)?.interpretation ?? followUp)
  const candidates = $derived(unanswered?.candidates ?? outcome.unanswered?.candidates ?? [])
  $effect(() => void (answer && onanswer?.()))
</script>

<section class={['card', { captioned: caption }]} role={caption && 'group'} aria-label={caption ?? w.answers.title} data-testid="answer">
  {#if caption}<p class="dim small">{caption}</p>{/if}
  {#if !loaded.error}
    <p class="lead" role="status" data-testid="answer-sentence">
      {#if answer}<Rich text={describeAnswer({ ...answer, interpretation: markVenue(answer.interpretation) })} mark={BOLD_MARK} />{:else}{w.answers.reasons[unanswered?.reason ?? 'late']}{/if}
    </p>
  {/if}
  {#if correctedQuestion}<p class="dim small" data-testid="corrected-question">{w.answers.readAs} <bdi>{correctedQuestion}</bdi></p>{/if}
  {#if query}<p class="dim small">{w.answers.understood} {describeQuery(markVenue(query))}</p>{/if}
  {#if hasPendingScans}<p class="dim">{w.answers.scansPending}</p>{/if}
  {#if unanswered?.reason === 'no-data' && query?.subject === 'birthdays'}
    <p>{#if query.person_id === 'me'}<a class="link" href={href('people', 'me')}>{w.answers.setBirthday}</a>{:else}{w.answers.birthdaysFromCards}{/if}</p>
  {/if}
  {#if candidates.length}
    <p class="links">
      {#each candidates as { name, detail, date, interpretation }, i (i)}
        {const related = $derived(findRelated(listSides(interpretation)[0] ?? interpretation))}
        <button class="chip" aria-pressed={JSON.stringify(interpretation) === JSON.stringify(chosen)} onclick={() => (chosen = interpretation)}>
          {#if date && related}{describeAnchorChoice(related, name, date, detail)}{:else}{w.placeName(name)}{detail ? ` (${translatePlace(detail)})` : ''}{/if}
        </button>
      {/each}
    </p>
  {/if}
  {#if followUp}<LoadState of={loaded} />{/if}
  {#if answer && query}
    {const notes = $derived(describeNotes(answer))}
    {const photos = $derived(answer.value ? linkPhotoContent(query) : undefined)}
    <AnchorLine {answer} />
    {#if photos}<p><a class="link" href={photos} data-testid="answer-photos">{w.answers.photoContent.link}</a></p>{/if}
    {#if notes}<p class="dim">{notes}</p>{/if}
    {#if answer.rows?.length}<div><AnswerRows {answer} /></div>{:else if answer.evidence.length}<Evidence {answer} />{/if}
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

  .captioned {
    margin-bottom: var(--s12);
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
