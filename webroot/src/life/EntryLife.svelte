<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus'
  import { vitalSeries } from '../api/vitals'
  import RecentChats from '../chats/RecentChats.svelte'
  import ProfileQuestion from '../listening/ProfileQuestion.svelte'
  import { type DayNumber, dayOf, hereOn, isoOf, longDay, today, weekdayName } from '../words/format'
  import RecentMail from '../mail/RecentMail.svelte'
  import Rich from '../parts/Rich.svelte'
  import { availableTopics } from '../browse/topics.svelte'
  import { hasChats } from '../logic/navigation'
  import RecentPhotos from '../photos/RecentPhotos.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import { KnownDays } from './days.svelte'
  import type { KnownDay } from './known-days'
  import LatestHealth from './LatestHealth.svelte'

  /** A life of which no place is known, as after a mailbox: the days on which something was written, seen, done or measured. */
  const MOST = 60
  const known = new KnownDays()
  let most = $state(MOST)
  let steps = $state.raw(new Map<DayNumber, number>())

  const days = $derived(known.all?.filter((d) => d.day <= today()))
  const listed = $derived(days?.slice(0, most) ?? [])
  const lastMeasured = $derived(days?.find((d) => d.isMeasured)?.day)

  $effect(() => {
    const [last, first] = [listed[0]?.day, listed.at(-1)?.day]
    if (lastMeasured === undefined || first === undefined || last === undefined) return
    const stop = new AbortController()
    vitalSeries({ kind: 'steps', from: isoOf(first), to: isoOf(last + 1), zone: hereOn(last).zone }, stop.signal).then(
      ([series]) => (steps = new Map(series?.points.map((p) => [dayOf(p.date), p.value]))),
      (e: unknown) => lake.report(e),
    )
    return () => stop.abort()
  })

  function contentOf({ day, entries, isMeasured }: KnownDay): string {
    const counted = steps.get(day)
    return [counted === undefined ? isMeasured && w.vitals.data : w.entries.steps(counted), entries && w.told.entries(entries)].filter(Boolean).join(', ') || w.year.onlyEntries
  }

  $effect(availableTopics.refresh)
</script>

<div class="page" data-idle={!!days} data-testid="entry-days">
  {#if days}
    <h1 class="large"><Rich text={w.told.title(days.length)} /></h1>
    <p class="lead dim">{w.told.text}</p>
    <p class="actions">
      <a class="button primary" href="#/add"><Plus size={18} strokeWidth={1.75} aria-hidden="true" />{w.bar.addData}</a>
      {#if lake.summary?.features['document']}<a class="button" href="#/documents">{w.documents.see}</a>{/if}
      {#each availableTopics.all as topic (topic)}<a class="button" href="#/browse/{topic}">{w.browse.topics[topic]}</a>{/each}
    </p>
    <ProfileQuestion />
    <RecentPhotos />
    <RecentMail />
    {#if hasChats(lake.summary)}<RecentChats />{/if}
    {#if lastMeasured !== undefined}<LatestHealth day={lastMeasured} />{/if}
    {#if days.length}<h2>{w.told.days}</h2>{/if}
    <ol class="rows">
      {#each listed as d (d.day)}
        <li><a href={href('day', isoOf(d.day))}><span><b>{longDay(d.day)}</b> <span class="dim">{weekdayName(d.day)}</span></span><span class="content num">{contentOf(d)}</span></a></li>
      {/each}
    </ol>
    {#if days.length > most}<button class="link" onclick={() => (most += 10 * MOST)}>{w.entries.more(days.length - most)}</button>{/if}
  {/if}
</div>

<style>
  .lead,
  .actions,
  ol {
    max-width: 640px;
  }

  .lead {
    margin-top: var(--s16);
  }

  .content {
    text-align: end;
  }

  .actions {
    margin: var(--s24) 0;
  }

  a:not(.button) {
    display: flex;
    justify-content: space-between;
    gap: var(--s16);
    padding: var(--s8) 0;
  }

  a:not(.button):hover,
  a:not(.button):focus-visible {
    background: var(--press);
  }
</style>
