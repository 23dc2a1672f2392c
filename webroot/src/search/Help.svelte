<script lang="ts">
  import { today } from '../words/format'
  import { yearOf } from '../logic/life'
  import { formatRoute } from '../logic/url'
  import SuggestedQuestions from '../parts/SuggestedQuestions.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** Example queries and the query syntax, for an empty search. */
  const life = $derived(lake.life)
  const town = $derived(life?.towns[life.trips.flatMap((trip) => trip.stops).sort((a, b) => b.nights - a.nights)[0]?.town ?? 0]?.name || 'Paris')
  const examples = $derived(w.search.examples(town, yearOf(life?.last ?? today())).concat(lake.summary?.features['watch'] ? [w.listening.example(town)] : []))
</script>

<div class="sections" data-testid="search-help">
  <SuggestedQuestions />
  <section>
    <h2>{w.search.examplesTitle}</h2>
    <dl>{#each examples as [find, meaning] (find)}<dt><a class="link" href={formatRoute({ page: 'search', find })}>{find}</a></dt><dd class="dim">{meaning}</dd>{/each}</dl>
  </section>
  <section>
    <h2>{w.search.syntaxTitle}</h2>
    <dl>{#each w.search.syntax as [syntax, meaning] (syntax)}<dt>{syntax}</dt><dd class="dim">{meaning}</dd>{/each}</dl>
  </section>
</div>

<style>
  .sections {
    max-width: 984px;
    margin-top: var(--s16);
  }

  dl {
    display: grid;
    grid-template-columns: 280px 1fr;
    gap: var(--s8) var(--s24);
    padding: var(--s12);
  }

  @media (max-width: 700px) {
    dl {
      display: block;
      padding: 0;
    }

    dt {
      margin-top: var(--s8);
    }
  }
</style>
