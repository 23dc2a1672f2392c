<script lang="ts">
  import { looksLikeQuestion } from '../logic/ask'
  import type { Outcome } from '../state/search.svelte'
  import { w } from '../words'

  /** Why the text of a search has neither an answer nor another reason. */
  let { outcome, onretry }: { outcome: Outcome; onretry: () => void } = $props()

  const problem = $derived(outcome.response?.answer_problem)
  const { reasons, failed } = w.answers
</script>

<!-- A late text may be mere keywords, whose results need no placeholder above them. -->
{#if problem && (!outcome.isAnswerComing || looksLikeQuestion(outcome.text))}
  <p class="card" role="status" data-testid="answer-problem">
    {#if outcome.isAnswerComing}
      {reasons.late}
    {:else if problem.code === 'indexing'}
      {reasons.indexing}
    {:else if problem.code === 'late'}
      {w.search.late}
    {:else}
      {failed} <span lang="en">{problem.detail}</span>
      <button class="link" onclick={onretry}>{w.tryAgain}</button>
    {/if}
  </p>
{/if}

<style>
  p {
    max-width: 800px;
    margin: var(--s8) 0 var(--s24);
    padding: var(--s16);
    overflow-wrap: anywhere;
  }
</style>
