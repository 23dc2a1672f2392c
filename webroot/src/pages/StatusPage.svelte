<script lang="ts">
  import Check from '@lucide/svelte/icons/check'
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import { rebuild } from '../api/settings'
  import { memory, millis, percent, regionName, shortDuration } from '../logic/cache'
  import { clock, count, duration, recentDay, words } from '../words/format'
  import { importTitle } from '../logic/ledger'
  import { stages } from '../logic/metrics'
  import Rich from '../parts/Rich.svelte'
  import StatusText from '../parts/StatusText.svelte'
  import { saveAs } from '../settings/saveFile'
  import { cache } from '../state/cache.svelte'
  import { health } from '../state/health.svelte'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** The parts of the lake, for those who run it. */
  const s = w.settings.healthPage
  const LOG = 8

  $effect(() => health.poll())
  $effect(() => cache.poll())

  const name = (part: string) => s.parts[part]?.[0] ?? words(part)
  const title = $derived.by(() => {
    const latest = health.latest
    if (!latest) return health.asked ? s.away : `*${s.loading}*`
    const amiss = latest.parts.filter((p) => p.status !== 'up')
    // Backups come last, because they are degraded in every new lake.
    const worst = amiss.find((p) => p.status === 'down') ?? amiss.find((p) => p.name !== 'backups') ?? amiss[0]
    if (latest.status === 'up' || !worst) return s.well
    const inSentence = s.parts[worst.name]?.[1] ?? words(worst.name)
    return latest.status === 'down' ? s.down(inSentence) : s.degraded(inSentence)
  })
  const metric = (key: string) => health.metrics.get(key)
  const uptime = $derived(metric('lake_uptime_seconds'))
  const version = $derived(lake.session?.commit ? s.withCommit(lake.session.version, lake.session.commit) : (lake.session?.version ?? ''))

  /** The number that says most about a part. */
  const figures = $derived<Record<string, string>>({
    postgres: metric('lake_database_ping_seconds') === undefined ? '' : s.answersIn(millis((metric('lake_database_ping_seconds') ?? 0) * 1000)),
  })
  const pipeline = $derived(stages(health.metrics))
  const longest = $derived(Math.max(1e-9, ...pipeline.map((p) => p.seconds)))
  const log = $derived(imports.list.flatMap((i) => (i.ledger?.finished && i.ledger.status !== 'undone' ? [i.ledger] : [])).slice(0, LOG))
  const time = (at: string) => (new Date(at).toDateString() === new Date().toDateString() ? clock(at) : recentDay(at))

  async function runAgain() {
    try {
      await rebuild()
      toasts.info(s.begun)
    } catch (e) {
      lake.report(e)
    }
  }
</script>

<div class="page" data-idle={health.asked}>
  <h1 class="large"><Rich text={title} /></h1>
  <p class="lead dim">{uptime ? s.running(version, duration(uptime)) : version && s.version(version)}</p>
  <div class="columns">
    <div class="sections">
      <section>
        <h2>{w.settings.health}</h2>
        <ul class="rows">
          {#each health.latest?.parts ?? [] as p (p.name)}
            <li class="part {p.status}">
              {#if p.status === 'up'}<Check size={18} aria-label={s.status['up']} />{:else}<TriangleAlert size={18} aria-label={s.status[p.status]} />{/if}
              <b>{#if p.name === 'cluster' || p.name === 'shards'}<a class="link" href="#/cluster">{name(p.name)}</a>{:else if p.name === 'backups'}<a class="link" href="#/settings/backup">{name(p.name)}</a>{:else}{name(p.name)}{/if}</b>
              <div class="dim" data-testid="detail"><StatusText detail={p.detail} /></div>
              <span class="num">{figures[p.name] ?? ''}</span>
            </li>
          {:else}
            {#if !health.asked}<li><div class="skeleton"></div></li>{/if}
          {/each}
        </ul>
      </section>
      <section>
        <h2>{s.pipeline}<button class="link" title={s.againTitle} onclick={runAgain}>{s.again}</button></h2>
        <table class="facts">
          <thead class="small dim"><tr><td></td><th scope="col">{s.columns.records}</th><td></td><th scope="col">{s.columns.time}</th></tr></thead>
          <tbody>
            {#each pipeline as p (p.stage)}
              <tr><th scope="row">{s.stages[p.stage]}</th><td class="num">{count(p.records)}</td><td class="bar"><i style:width="{(p.seconds / longest) * 100}%"></i></td><td class="dim">{shortDuration(p.seconds)}</td></tr>
            {/each}
          </tbody>
        </table>
      </section>
      <section>
        <h2>{w.settings.cache}<a class="link" href="#/cache" data-testid="to-cache">{s.more}</a></h2>
        <table class="facts">
          <thead class="small dim"><tr><td></td><th scope="col">{s.columns.size}</th><th scope="col">{s.columns.hits}</th><th scope="col">{s.columns.kept}</th></tr></thead>
          <tbody>
            {#each cache.current?.regions ?? [] as r (r.name)}
              <tr><th scope="row">{regionName(r.name)}</th><td class="num">{memory(r.bytes)}</td><td class="num">{percent(r.hitRatio)}</td><td class="dim">{r.ttlSeconds ? duration(r.ttlSeconds) : s.untilChange}</td></tr>
            {/each}
          </tbody>
        </table>
      </section>
    </div>
    <aside>
      <h2>{s.log}</h2>
      <ol class="rows">
        {#each log as l (l.id)}
          <li><time class="dim num" datetime={l.finished}>{time(l.finished ?? l.started)}</time><span>{importTitle(l)} <span class="dim">{duration(l.seconds)}</span></span></li>
        {:else}<li class="dim">{s.logNone}</li>{/each}
      </ol>
      <p class="actions">
        <button class="button" disabled={!health.latest} onclick={() => saveAs('health.json', new Blob([JSON.stringify(health.latest, null, 2)], { type: 'application/json' }))}>{s.json}</button>
        <a class="button plain" href="#/about">{w.settings.about}</a>
      </p>
    </aside>
  </div>
</div>

<style>
  .part {
    display: grid;
    grid-template-columns: 18px 144px minmax(0, 1fr) auto;
    gap: 0 var(--s12);
    padding: var(--s12) 0;
  }

  .part > :global(svg) {
    margin-top: 3px;
    color: var(--bad);
  }

  .up > :global(svg) {
    color: var(--ok);
  }

  .part b {
    font-weight: 400;
  }

  .skeleton {
    height: 280px;
    margin: var(--s12) 0;
  }

  tbody th,
  thead td:first-child {
    width: 160px;
  }

  thead th,
  td {
    text-align: end;
    white-space: nowrap;
  }

  .bar {
    width: 40%;
    padding-inline-start: var(--s24);
  }

  .bar i {
    display: block;
    height: 12px;
    border-radius: 2px;
    background: var(--text);
  }

  aside li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s12);
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }

  @media (max-width: 700px) {
    .part {
      grid-template-columns: 18px minmax(0, 1fr) auto;
    }

    .part > .dim {
      grid-row: 2;
      grid-column: 2 / -1;
    }

    tbody th,
    thead td:first-child {
      width: 28%;
    }

    .bar {
      width: 24%;
      padding-inline-start: var(--s12);
    }
  }
</style>
