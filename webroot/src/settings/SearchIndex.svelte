<script lang="ts">
  import { setMeaning } from '../api/search'
  import { locale } from '../words/locale'
  import Switch from '../parts/Switch.svelte'
  import { lake } from '../state/lake.svelte'
  import { IndexStatus } from '../state/search-status.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  /** The progress of indexing, and the switch for search by meaning. */
  const s = w.search.settings
  const id = $props.id()
  const status = new IndexStatus()
  const languageNames = new Intl.DisplayNames(locale.tag, { type: 'language' })

  const turn = (on: boolean) => setMeaning(on).then((changed) => status.set(changed), (e: unknown) => lake.report(e))
</script>

<Section title={w.pages.search}>
  {#if status.latest}
    {@const { words, meaning } = status.latest}
    {@const total = meaning.embedded + meaning.pending}
    <div class="line" data-testid="search-index">
      <div>
        <p>{s.index} <span class="dim">{words.pending ? s.indexing(words.indexed, words.pending) : s.indexed(words.indexed)}</span></p>
        {#if words.problem}<p class="wrong">{w.search.indexProblem} <span lang="en">{words.problem}</span></p>{/if}
      </div>
    </div>
    <div class="line" data-testid="search-meaning">
      <div>
        <p>{s.meaning} <span class="dim" {id}>{s.meaningText}</span></p>
        {#if meaning.state === 'on'}
          <p class="small dim">{meaning.pending ? s.embedding(meaning.embedded, total) : s.embedded(total)} {s.model(meaning.model, meaning.languages.map((code) => languageNames.of(code)).join(', '))}</p>
          {#if meaning.pending}
            <div class="progress" role="progressbar" aria-label={s.meaning} aria-valuemin={0} aria-valuemax={total} aria-valuenow={meaning.embedded}><i style:width="{(100 * meaning.embedded) / total}%"></i></div>
          {/if}
        {:else if meaning.state !== 'off'}
          <p class="small" class:wrong={meaning.state === 'unavailable'}>{w.search.meaningStates[meaning.state]} {#if meaning.state === 'unavailable'}<span lang="en">{meaning.reason}</span>{/if}</p>
        {/if}
      </div>
      {#if meaning.state !== 'disabled'}<Switch name={s.meaning} hideName on={meaning.state !== 'off'} onswitch={turn} describedby={id} />{/if}
    </div>
  {:else}
    <p class="line" class:wrong={!!status.error}>{status.error}</p>
  {/if}
</Section>

<style>
  .line > div {
    flex: 1;
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  .progress {
    margin-top: var(--s4);
  }
</style>
