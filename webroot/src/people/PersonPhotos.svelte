<script lang="ts">
  import type { History } from '../api/people'
  import { mergeRows, withTownNames } from '../logic/search-rows'
  import { formatRoute } from '../logic/url'
  import LoadState from '../mail/LoadState.svelte'
  import PhotoResults from '../search/PhotoResults.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import { dayOf, monthYear } from '../words/format'
  import { filterRecords, RecordPages } from './records.svelte'

  /** A person's latest photos, and the trips and towns of all their photos. */
  let { person }: { person: History } = $props()

  const PHOTOS = 8
  const FEW_LINKS = 4
  const pages = new RecordPages(() => ({ person: person.id, kind: 'media', year: '', limit: PHOTOS }))
  const rows = $derived(mergeRows([], pages.value?.results ?? []))
  const lists = $derived([
    { title: w.pages.trips, links: person.trips.map(({ from, title, photos }) => ({ to: href('trip', from), text: [withTownNames(title), monthYear(dayOf(from))].filter(Boolean).join(', '), photos })) },
    { title: w.pages.places, links: person.places.map(({ town, photos }) => ({ to: formatRoute({ page: 'search', search: { kind: 'media', person: person.id, place: town } }), text: town, photos })) },
  ])
  const expanded = $state<Record<string, boolean>>({})
</script>

<section data-testid="person-photos">
  <h2>{w.pages.photos} {#if pages.value?.next}<button class="link" onclick={() => filterRecords({ kind: 'media', year: '' }, true)}>{w.search.all(pages.value.total)}</button>{/if}</h2>
  <LoadState of={pages} />
  <PhotoResults {rows} />
  <div class="lists">
    {#each lists.filter(({ links }) => links.length) as { title, links } (title)}
      <div>
        <h3>{title}</h3>
        <ul>
          {#each expanded[title] ? links : links.slice(0, FEW_LINKS) as { to, text, photos }, i (i)}
            <li><a class="link" href={to}><bdi>{text}</bdi></a> <span class="dim small">{w.entries.many.photo(photos)}</span></li>
          {/each}
          {#if links.length > FEW_LINKS}
            <li><button class="link" aria-expanded={!!expanded[title]} onclick={() => (expanded[title] = !expanded[title])}>{expanded[title] ? w.people.fewer : w.search.all(links.length)}</button></li>
          {/if}
        </ul>
      </div>
    {/each}
  </div>
</section>

<style>
  h2,
  li {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--s12);
    padding: var(--s4) 0;
  }

  span {
    flex: none;
  }

  .lists {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(280px, 100%), 1fr));
    gap: var(--s16) var(--s40);
    margin-top: var(--s16);
  }
</style>
