<script lang="ts">
  import { fetchSuggestions } from '../api/answers'
  import { errorText } from '../api/http'
  import { formatRoute } from '../logic/url'
  import { w } from '../words'

  /** Questions that the user's data can answer. */
  const loading = fetchSuggestions()
</script>

{#await loading then questions}
  {#if questions.length}
    <section data-testid="suggested-questions">
      <h2>{w.answers.suggestions}</h2>
      <ul>{#each questions as find, i (i)}<li><a class="link" href={formatRoute({ page: 'search', find })}>{find}</a></li>{/each}</ul>
    </section>
  {/if}
{:catch e}
  <p class="dim" role="status">{w.answers.suggestionsFailed} <span lang="en">{errorText(e)}</span></p>
{/await}

<style>
  ul {
    display: grid;
    gap: var(--s8);
    padding: var(--s12);
  }

  @media (max-width: 700px) {
    ul {
      padding-inline: 0;
    }
  }
</style>
