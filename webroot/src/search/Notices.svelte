<script lang="ts">
  import type { SearchStatus } from '../api/search'
  import { corrected, isCorrectedIn } from '../logic/search-query'
  import { withText } from '../logic/search-route'
  import { formatRoute } from '../logic/url'
  import { router } from '../state/router.svelte'
  import type { Outcome } from '../state/search.svelte'
  import { w } from '../words'

  /** Why the results may differ from what was asked for: errors, typos, and an index that is behind. */
  let { outcome, status, onretry }: { outcome: Outcome | undefined; status: SearchStatus | undefined; onretry: () => void } = $props()

  const s = w.search
  const response = $derived(outcome?.response)
  /** The answer shows the corrections of its question. */
  const corrections = $derived(response?.corrections.filter((typo) => !isCorrectedIn(response.corrected_question, typo)) ?? [])
  const meaning = $derived(status?.meaning)
</script>

<div class="dim" role="status" data-testid="notices">
  {#if outcome?.error}<p class="error">{outcome.error} {#if !outcome.invalid}<button class="link" onclick={onretry}>{w.tryAgain}</button>{/if}</p>{/if}
  {#if outcome?.peopleError && !outcome.error}<p class="error">{s.peopleFailed} {outcome.peopleError} <button class="link" onclick={onretry}>{w.tryAgain}</button></p>{/if}
  {#if outcome && corrections.length}
    <p>{s.corrected} <a class="link" href={formatRoute(withText(router.route, corrected(outcome.text, corrections)))}>{corrections.map((c) => c.suggestion).join(', ')}</a></p>
  {/if}
  {#each new Set(response?.unknown_operators) as word (word)}<p>{s.unknownOperator(word)}</p>{/each}
  {#if response?.notice && meaning && meaning.state !== 'on'}
    <p>{s.meaningStates[meaning.state]} {s.wordsOnly} <a class="link" href="#/settings/search">{s.toSettings}</a></p>
  {:else if response?.notice}
    <p>{s.modelNotReady} {response.mode === 'words' ? s.wordsOnly : s.meaningPartial} <button class="link" onclick={onretry}>{w.tryAgain}</button></p>
  {/if}
  {#if meaning?.reason && (response?.notice || meaning.state === 'on')}<p lang="en">{meaning.reason}</p>{/if}
  {#if response?.photo_notice && router.route.search?.like && !response.text}<p>{w.photos.content.notCompared}</p>{/if}
  {#if status?.words.problem}
    <p>{s.indexProblem} <a class="link" href="#/settings/search">{s.toSettings}</a></p>
  {:else if response?.indexing}
    <p>{s.indexing}</p>
  {/if}
</div>
<!-- Outside the live region, which would announce every step. -->
{#if meaning?.pending && response && response.mode !== 'words' && !response.indexing}
  <p class="dim">{s.embedding(Math.floor((100 * meaning.embedded) / (meaning.embedded + meaning.pending)))}</p>
{/if}

<style>
  p {
    margin-top: var(--s12);
    overflow-wrap: anywhere;
  }

  .error {
    color: var(--bad);
  }
</style>
