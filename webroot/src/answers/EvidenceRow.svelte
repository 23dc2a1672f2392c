<script lang="ts">
  import type { Answer, HistoryQuery } from '../api/answers'
  import { searchRecord } from '../api/search'
  import { kindLabel } from '../logic/search-rows'
  import { Loaded } from '../mail/loaded.svelte'
  import { w } from '../words'
  import { dayOf, fullDay, shortDayAndYear } from '../words/format'
  import { linkRecord } from './links'
  import { nameRecord } from './names'

  /** One record behind an answer. */
  let { query, record }: { query: HistoryQuery; record: Answer['evidence'][number] } = $props()

  /** The answer names these records only by their person or place, so their own words are loaded. */
  const SUBJECTS_WITH_TEXT = ['contact', 'encounters', 'photos']
  const KINDS_NAMED_BY_TEXT = ['chat', 'call', 'media']
  const OWN_PAGES: Record<string, Partial<HistoryQuery>> = { media: { subject: 'photos' }, message: { channel: 'email' }, chat: { channel: 'chat' }, call: { channel: 'call' } }
  const EXCERPT = 200

  const id = $derived(SUBJECTS_WITH_TEXT.includes(query.subject) ? (record.id ?? '') : '')
  // If this fails, the row keeps its name and date.
  const loaded = new Loaded({ key: () => id, load: async (signal) => (id ? searchRecord(id, signal) : undefined) })
  const whole = $derived(loaded.value)
  const name = $derived(nameRecord(query, record.name ?? ''))
  const excerpt = $derived(whole && (KINDS_NAMED_BY_TEXT.includes(whole.kind) ? whole.text : whole.title).slice(0, EXCERPT))
  /** The question may have covered several kinds, each of which has its own page. */
  const linked = $derived<HistoryQuery>({ ...query, ...OWN_PAGES[whole?.kind ?? ''] })
  const details = $derived([whole && kindLabel(whole.kind), excerpt !== name && excerpt, record.from_photos && w.life.fromPhotos].filter(Boolean).join(' · '))
</script>

<a href={linkRecord(linked, record)}>
  <span><b><bdi>{name || fullDay(dayOf(record.date))}</bdi></b> <bdi class="dim">{details}</bdi></span>
  {#if name}<span class="dim small num">{shortDayAndYear(dayOf(record.date))}</span>{/if}
</a>

<style>
  a {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: baseline;
    gap: var(--s8);
    padding: var(--s8) 0;
  }

  a:hover {
    background: var(--press);
  }

  a > :first-child {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
</style>
