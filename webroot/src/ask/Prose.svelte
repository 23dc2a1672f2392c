<script lang="ts">
  import type { AskPart, AskSource } from '../api/ask'
  import { routeSource, type Turn } from '../logic/ask'
  import { kindLabel } from '../logic/search-rows'
  import { formatRoute } from '../logic/url'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { dayOf, longDay } from '../words/format'

  /** What the model has written. An email can dictate it, so it is only ever text, and its only links are the lake's citations. */
  let { turn }: { turn: Turn } = $props()

  const s = w.ask
  const sources = $derived(turn.reply?.sources ?? [])
  const marks = $derived(new Set(turn.parts.map(({ mark }) => mark)))

  const link = (source: AskSource) => formatRoute(routeSource(source, router.route))
  const nameKind = ({ type, kind }: AskSource) => (type === 'record' && kind ? kindLabel(kind) : s.sourceTypes[type])
  const nameSource = (source: AskSource) => (source.type === 'place' ? w.placeName(source.title) : source.title) || nameKind(source)
  const describeSource = (source: AskSource) => [source.title && nameKind(source), source.date && longDay(dayOf(source.date))].filter(Boolean).join(' · ')
</script>

{#snippet piece({ text, source: number, mark }: AskPart)}
  {const source = $derived(sources.find((each) => each.number === number))}
  {#if source}
    <a class="link" href={link(source)} title={nameSource(source)} aria-label="{text} {nameSource(source)}">{text}</a>
  {:else if mark === 'link'}
    <span class="dim">{s.removedLink}</span>
  {:else if mark}
    <mark title={s.marks[mark]} data-mark={mark}>{text}</mark><span class="visually-hidden">{s.unconfirmed}</span>
  {:else}{text}{/if}
{/snippet}

<div class="prose" aria-busy={!turn.reply} data-testid="ask-prose">
  <p class="small dim">{s.writtenBy(turn.model)}</p>
  {#if turn.reply?.declined}<p data-testid="ask-declined"><b>{s.declined}</b> {s.declinedHint}</p>{/if}
  {#if turn.parts.length}
    <p class="text" dir="auto" data-testid="ask-text">{#each turn.parts as part, i (i)}{@render piece(part)}{/each}</p>
  {:else if !turn.reply?.declined}
    <p>{s.empty}</p>
  {/if}
  <div class="small dim" data-testid="ask-notes">
    {#each ['number', 'date', 'citation'] as const as mark (mark)}
      {#if marks.has(mark)}<p><mark>{s.markNames[mark]}</mark>: {s.marks[mark]}</p>{/if}
    {/each}
    {#if marks.has('link')}<p>{s.marks.link}</p>{/if}
    {#if turn.reply?.limit}<p>{s.limits[turn.reply.limit]}</p>{/if}
  </div>
  {#if sources.length}
    <ol aria-label={s.sources} data-testid="ask-sources">
      {#each sources as source (source.number)}
        <li class="small"><span class="dim num">[{source.number}]</span> <a class="link" href={link(source)}><bdi>{nameSource(source)}</bdi></a> <span class="dim">{describeSource(source)}</span></li>
      {/each}
    </ol>
  {/if}
</div>

<style>
  .prose {
    display: grid;
    gap: var(--s4);
    padding-inline-start: var(--s12);
    border-inline-start: 3px dotted var(--edge);
  }

  .text {
    white-space: pre-wrap;
  }

  mark {
    background: var(--soft);
    color: var(--text);
    text-decoration: underline wavy var(--bad);
    text-underline-offset: 3px;
  }

  .visually-hidden {
    user-select: none;
  }

  li a {
    display: inline-block;
    padding-block: 2px;
  }
</style>
