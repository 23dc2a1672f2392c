<script lang="ts">
  import { listening, type TopList } from '../api/listening'
  import { count, dayOf, hereOn, today } from '../words/format'
  import { type ListeningScope, playsRoute } from '../logic/listening'
  import { formatRoute } from '../logic/url'
  import { Loaded } from '../mail/loaded.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  interface Props {
    scope: ListeningScope
    /** The instants at which its days begin and end, unless those are midnights in the browser's zone. */
    bounds?: { from: string; to: string } | undefined
    /** Whether the plays themselves are listed on the same page. */
    isAboveResults?: boolean
  }
  /** The most played artists, tracks and shows; nothing if there are none. */
  let { scope, bounds, isAboveResults = false }: Props = $props()

  const LISTS: TopList[] = ['artists', 'tracks', 'shows']
  const FEW = 5
  const MANY = 25

  const midnight = (date: string | undefined) => date && hereOn(dayOf(date)).start
  const request = $derived({ from: midnight(scope.from), to: midnight(scope.to), ...bounds, place: scope.place, zone: hereOn(today()).zone, limit: MANY })
  const hasPlays = $derived(!!lake.summary?.features['watch'])
  const loaded = new Loaded({ key: () => JSON.stringify([hasPlays, request]), load: async (signal) => (hasPlays ? listening(request, signal) : undefined) })
  const top = $derived(loaded.value)
  let isExpanded = $state(false)
</script>

{#if top?.plays || loaded.error}
  <section data-testid="top-plays">
    <h2>{w.listening.title} {#if !isAboveResults}<a class="link" href={formatRoute(playsRoute(scope))}>{w.listening.all}</a>{/if}</h2>
    {#if top}
      <p class="dim">{w.listening.total(top.plays, top.seconds * 1000, top.plays_without_length > 0)} {top.skipped ? w.listening.skipped(top.skipped) : ''}</p>
      <div class="lists">
        {#each LISTS.filter((list) => top[list].length) as list (list)}
          <div>
            <h3>{w.listening.lists[list]}</h3>
            <ol data-testid="top-{list}">
              {#each top[list].slice(0, isExpanded ? MANY : FEW) as row, i (i)}
                <li>
                  <a href={formatRoute(playsRoute(scope, list, row))} title={[row.name, row.artist].filter(Boolean).join(', ')}>
                    <span class="name"><bdi>{row.name}</bdi> {#if row.artist}<bdi class="dim">{row.artist}</bdi>{/if}</span>
                    <span class="num" aria-hidden="true">{count(row.plays)}</span><span class="visually-hidden">{w.listening.plays(row.plays)}</span>
                  </a>
                </li>
              {/each}
            </ol>
          </div>
        {/each}
      </div>
      {#if LISTS.some((list) => top[list].length > FEW)}
        <button class="link" aria-expanded={isExpanded} onclick={() => (isExpanded = !isExpanded)}>{isExpanded ? w.listening.fewer : w.listening.more}</button>
      {/if}
    {:else}
      <p role="alert">{loaded.error} <button class="link" onclick={loaded.retry}>{w.listening.retry}</button></p>
    {/if}
  </section>
{/if}

<style>
  section {
    margin: var(--s24) 0;
  }

  h2 {
    display: flex;
    justify-content: space-between;
    gap: var(--s16);
  }

  h3 {
    font: inherit;
    font-weight: 620;
  }

  .lists {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(240px, 100%), 1fr));
    gap: var(--s12) var(--s40);
    margin: var(--s12) 0 var(--s4);
  }

  .lists > div {
    min-width: 0;
    max-width: 480px;
  }

  li a {
    position: relative;
    display: flex;
    justify-content: space-between;
    gap: var(--s12);
    padding: var(--s4) 0;
  }

  li a:hover .name {
    text-decoration: underline;
    text-underline-offset: 4px;
  }

  .name {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  @media print {
    .link {
      display: none;
    }
  }
</style>
