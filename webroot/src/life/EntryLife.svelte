<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus'
  import * as api from '../api/lake'
  import { count, dayOf, hereOn, isoOf, longDay, today, weekdayName } from '../logic/format'
  import RecentMail from '../mail/RecentMail.svelte'
  import Rich from '../parts/Rich.svelte'
  import RecentPhotos from '../photos/RecentPhotos.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  /** A life of which no place is known, as after a mailbox: the days on which something was written, seen or done. */
  const MOST = 60
  let days = $state.raw<{ day: string; count: number }[] | undefined>()
  let most = $state(MOST)

  $effect(() => {
    void lake.dataVersion
    api.entryDays(hereOn(today()).zone).then((all) => (days = all.filter((d) => d.day <= isoOf(today()))), (e: unknown) => lake.report(e))
  })
</script>

<div class="page" data-idle={!!days} data-testid="entry-days">
  {#if days}
    <h1 class="large"><Rich text={w.told.title(days.length)} /></h1>
    <p class="lead dim">{w.told.text}</p>
    <p class="actions"><a class="button primary" href="#/add"><Plus size={18} strokeWidth={1.75} aria-hidden="true" />{w.bar.addData}</a></p>
    <RecentPhotos />
    <RecentMail />
    <ol class="rows">
      {#each days.slice(0, most) as d (d.day)}
        <li><a href={href('day', d.day)}><span><b>{longDay(dayOf(d.day))}</b> <span class="dim">{weekdayName(dayOf(d.day))}</span></span><span class="num">{count(d.count)}</span></a></li>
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
