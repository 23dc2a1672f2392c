<script lang="ts">
  import { untrack } from 'svelte'
  import { explainAnswer, type Explanation } from '../api/cache'
  import { errorText } from '../api/http'
  import { answerPath, eventsByTime, regionName } from '../logic/cache'
  import { bytes, dateTime, recentTime } from '../words/format'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** Explains why an answer is in memory, or is not. */
  const s = w.settings.cachePage
  let path = $state(untrack(() => router.route.why ?? ''))
  let explanation = $state.raw<Explanation | undefined>()
  let error = $state('')
  let loading = $state(false)
  let askCount = $state(0)
  const examples = $derived([
    { name: s.examples.map, path: '/api/tiles/0/0/0.mvt' },
    { name: s.examples.summary, path: '/api/summary' },
    { name: s.examples.months, path: '/api/histogram?by=month' },
    ...(lake.summary?.last ? [{ name: s.examples.lastDay, path: `/api/days/${lake.summary.last.slice(0, 10)}` }] : []),
  ])

  $effect(() => {
    const requested = router.route.why
    void askCount
    if (!requested) {
      explanation = undefined
      error = ''
      return
    }
    const abort = new AbortController()
    loading = true
    explainAnswer(requested, abort.signal)
      .then((found) => {
        explanation = found
        error = ''
      })
      .catch((e: unknown) => {
        if (abort.signal.aborted) return
        explanation = undefined
        error = errorText(e)
      })
      .finally(() => {
        if (!abort.signal.aborted) loading = false
      })
    return () => abort.abort()
  })

  function ask(pasted: string) {
    path = answerPath(pasted)
    askCount++
    router.update({ why: path || undefined })
  }

  function submit(e: SubmitEvent) {
    e.preventDefault()
    ask(path)
  }
</script>

<section aria-labelledby="why" data-testid="why">
  <h2 id="why">{s.explain}</h2>
  <div class="ask">
    <p class="dim">{s.explainText}</p>
    <form onsubmit={submit}>
      <input class="input num" type="text" bind:value={path} aria-label={s.address} placeholder="/api/tiles/5/16/10.mvt" spellcheck="false" autocapitalize="off" autocomplete="off" aria-invalid={!!error} aria-describedby="why-wrong" data-testid="why-path" />
      <button class="button" data-testid="why-ask">{s.ask}</button>
    </form>
    <div class="examples">{#each examples as e (e.path)}<button class="chip" aria-pressed={router.route.why === e.path} onclick={() => ask(e.path)}>{e.name}</button>{/each}</div>
    <p class="wrong" id="why-wrong" role="alert">{error}</p>
    {#if explanation}
      <div class="explanation" aria-busy={loading} aria-live="polite">
        <p class="lead" lang="en" data-testid="why-sentence">{explanation.sentence}</p>
        <p class="dim num">{explanation.question}, {regionName(explanation.region)}, {explanation.resident ? s.inMemory(explanation.bytes === null ? '' : bytes(explanation.bytes)) : s.notInMemory}</p>
        <ol class="rows">
          {#each eventsByTime(explanation) as e, i (i)}
            <li><time class="num dim" datetime={e.at} title={dateTime(e.at)}>{recentTime(e.at)}</time><span lang="en">{e.sentence}</span></li>
          {:else}<li class="dim">{s.forgotten}</li>{/each}
        </ol>
      </div>
    {/if}
  </div>
</section>

<style>
  .ask {
    display: grid;
    gap: var(--s12);
    max-width: 720px;
    padding: var(--s12) 0 var(--s24);
  }

  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s8);
  }

  .examples {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
  }

  .explanation {
    display: grid;
    gap: var(--s8);
    margin-top: var(--s12);
    overflow-wrap: anywhere;
  }

  li {
    display: grid;
    grid-template-columns: minmax(72px, max-content) minmax(0, 1fr);
    gap: var(--s16);
    padding: var(--s8) 0;
  }
</style>
