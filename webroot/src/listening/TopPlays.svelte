<script lang="ts">
  import { listening, type TopList } from '../api/listening'
  import { dayOf, hereOn, today } from '../words/format'
  import { type ListeningScope, playsRoute } from '../logic/listening'
  import { formatRoute } from '../logic/url'
  import { Loaded } from '../mail/loaded.svelte'
  import TopLists from '../parts/TopLists.svelte'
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
  const MANY = 25

  const midnight = (date: string | undefined) => date && hereOn(dayOf(date)).start
  const request = $derived({ from: midnight(scope.from), to: midnight(scope.to), ...bounds, place: scope.place, zone: hereOn(today()).zone, limit: MANY })
  const hasPlays = $derived(!!lake.summary?.features['watch'])
  const loaded = new Loaded({ key: () => JSON.stringify([hasPlays, request]), load: async (signal) => (hasPlays ? listening(request, signal) : undefined) })
  const top = $derived(loaded.value)
  const listRows = (list: TopList) => (top?.[list] ?? []).map((row) => ({ name: row.name, detail: row.artist, count: row.plays, href: formatRoute(playsRoute(scope, list, row)) }))
</script>

{#if top?.plays || loaded.error}
  <section data-testid="top-plays">
    <h2>{w.listening.title} {#if !isAboveResults}<a class="link" href={formatRoute(playsRoute(scope))}>{w.listening.all}</a>{/if}</h2>
    {#if top}
      <p class="dim">{w.listening.total(top.plays, top.seconds * 1000, top.plays_without_length > 0)} {top.skipped ? w.listening.skipped(top.skipped) : ''}</p>
      <TopLists lists={LISTS.map((key) => ({ key, title: w.listening.lists[key], rows: listRows(key) }))} describe={w.listening.plays} />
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

  @media print {
    .link {
      display: none;
    }
  }
</style>
