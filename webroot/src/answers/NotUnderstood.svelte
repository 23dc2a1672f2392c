<script lang="ts">
  import { untrack } from 'svelte'
  import type { SearchResponse } from '../api/search'
  import { withText } from '../logic/search-route'
  import { formatRoute } from '../logic/url'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  interface Props {
    /** The text in the search field. */
    text: string
    /** The response to that text, once it has arrived. */
    response: SearchResponse | undefined
  }
  /**
   * Why a question was declined, and what to ask instead. Half a question is never understood, so the card waits for a
   * question mark or a pause in typing. Once it is shown, it keeps its place until a response no longer needs it.
   */
  let { text, response }: Props = $props()

  const TYPING_PAUSE = 1200
  let shown = $state.raw<{ text: string; reason: NonNullable<SearchResponse['not_understood']> } | undefined>()
  /** The text that the page was opened with is complete. */
  const firstText = untrack(() => text)

  $effect.pre(() => {
    const reason = response?.not_understood
    if (!text.trim() || (response && !reason)) shown = undefined
    if (!reason) return
    const show = () => (shown = { text, reason })
    if (text === firstText || text.trimEnd().endsWith('?')) return void show()
    const timer = setTimeout(show, TYPING_PAUSE)
    return () => clearTimeout(timer)
  })
</script>

<div role="status">
  {#if shown}
    {const { words, suggestion } = $derived(shown.reason)}
    <div class={['card', { outdated: shown.text !== text }]} data-testid="not-understood">
      <p class="dim">{words.length ? w.answers.unknownWords(words) : w.answers.unknownForm}</p>
      {#if suggestion}<p><span class="dim">{w.answers.askInstead}</span> <a class="link" href={formatRoute(withText(router.route, suggestion))}><bdi>{suggestion}</bdi></a></p>{/if}
    </div>
  {/if}
</div>

<style>
  .card {
    display: grid;
    gap: var(--s4);
    max-width: 800px;
    margin-bottom: var(--s16);
    padding: var(--s12) var(--s16);
    box-shadow: 0 0 0 1px var(--line);
    overflow-wrap: anywhere;
  }

  .outdated {
    opacity: 0.6;
  }
</style>
