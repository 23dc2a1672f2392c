<script lang="ts">
  import type { TopicRecord as Hit } from '../api/topics'
  import { destination, kindLabel, namePerson } from '../logic/search-rows'
  import { sourceName } from '../logic/sources'
  import { formatRoute } from '../logic/url'
  import NoteText from '../parts/NoteText.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import { clock, dayOf, fullDay } from '../words/format'

  /** Records under their dates. Each opens on its day, or in a dialog if it has none. */
  let { hits }: { hits: Hit[] } = $props()

  const dates = $derived([...new Set(hits.map(({ date }) => date))])
  const linkTo = (hit: Hit) => formatRoute(destination(hit, lake.life) ?? { page: 'search', search: { record: hit.id } })

  const describe = (hit: Hit) => [hit.cancelled && w.people.cancelled, hit.kind === 'search' && kindLabel(hit.kind), namePerson(hit), !hit.lines && hit.title && hit.snippet].filter(Boolean).join(' · ')
  /** In Google's activity, only YouTube's channels are people. */
  const nameService = ({ source, person }: Hit) => sourceName(source === 'google.activity' && person ? 'google.youtube' : source)
</script>

{#each dates as date (date)}
  <section>
    <h2>{#if date}<a class="link" href={href('day', date)}>{fullDay(dayOf(date))}</a>{:else}{w.browse.undated}{/if}</h2>
    <ul>
      {#each hits.filter((hit) => hit.date === date) as hit, i (i)}
        <li>
          <a href={linkTo(hit)} data-testid="topic-record">
            <span class="text">{#if hit.kind === 'event' && date}<span class="time dim num">{hit.local_time ? clock(`${date}T${hit.local_time}Z`, 'UTC') : w.periods.allDay}</span>{/if} <bdi class={{ title: hit.lines }}>{hit.title || (!hit.lines && hit.snippet) || kindLabel(hit.kind)}</bdi> {#if describe(hit)}<span class="dim">· <bdi>{describe(hit)}</bdi></span>{/if}</span>
            <span class="small dim">{nameService(hit)}</span>
            {#if hit.lines}<div class={['lines', { dim: hit.kind === 'event' }]}><NoteText text={hit.lines.join('\n')} /></div>{/if}
          </a>
        </li>
      {/each}
    </ul>
  </section>
{/each}

<style>
  section {
    padding: var(--s8) 0;
    border-top: 1px solid var(--line);
  }

  li a {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: baseline;
    gap: 0 var(--s16);
    margin: 0 calc(-1 * var(--s8));
    padding: var(--s4) var(--s8);
    border-radius: var(--r);
  }

  li a:hover {
    background: var(--press);
  }

  .time {
    margin-inline-end: var(--s8);
  }

  .title {
    font-weight: 620;
  }

  .lines {
    grid-column: 1 / -1;
  }

  .text {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow-wrap: anywhere;
  }
</style>
