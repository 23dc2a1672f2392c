<!-- The appointments of the next twelve months, with each occurrence of a recurring one. -->
<script lang="ts">
  import { loadAnswer } from '../answers/load'
  import AnswerRows from '../answers/AnswerRows.svelte'
  import { addYears } from '../logic/life'
  import LoadState from '../mail/LoadState.svelte'
  import { w } from '../words'
  import { isoOf, today } from '../words/format'

  const FIRST_ROWS = 5
  const loaded = loadAnswer(() => ({ operation: 'list', subject: 'events', from: isoOf(today()), to: isoOf(addYears(today(), 1)), limit: FIRST_ROWS }))
  const answer = $derived(loaded.value?.answer)
</script>

<section data-testid="ahead" data-idle={loaded.isSettled}>
  <h2>{w.periods.ahead}</h2>
  <LoadState of={loaded} />
  {#if answer?.rows?.length}<AnswerRows {answer} />
  {:else if loaded.value}<p class="dim">{loaded.value.unanswered?.reason === 'indexing' ? w.browse.indexing : w.periods.nothingAhead}</p>{/if}
</section>

<style>
  section {
    max-width: 640px;
    margin: var(--s16) 0;
  }
</style>
