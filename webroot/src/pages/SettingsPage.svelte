<script lang="ts">
  import { backupStatus } from '../api/backups'
  import * as api from '../api/lake'
  import { type Carried, carried, corrections, type Device, devices, type MadeCorrection } from '../api/settings'
  import type { Browser } from '../api/types'
  import ModelSettings from '../ask/ModelSettings.svelte'
  import BackupSettings from '../backup/BackupSettings.svelte'
  import ChecklistSettings from '../checklist/ChecklistSettings.svelte'
  import Connections from '../connections/Connections.svelte'
  import KindRows from '../imports/KindRows.svelte'
  import { clock, count, longDay, recentDay } from '../words/format'
  import { isSetUpStep, matterOf } from '../logic/health'
  import { type Counts, describeKinds } from '../logic/kinds'
  import { findSettingsGroup } from '../logic/navigation'
  import OidcSettings from '../oidc/OidcSettings.svelte'
  import Rich from '../parts/Rich.svelte'
  import PasswordSettings from '../password/PasswordSettings.svelte'
  import SecondFactorSettings from '../second-factor/SecondFactorSettings.svelte'
  import ApiKeys from '../settings/ApiKeys.svelte'
  import Corrections from '../settings/Corrections.svelte'
  import Devices from '../settings/Devices.svelte'
  import DisplayName from '../settings/DisplayName.svelte'
  import Export from '../settings/Export.svelte'
  import Homes from '../settings/Homes.svelte'
  import Immich from '../settings/Immich.svelte'
  import Look from '../settings/Look.svelte'
  import Modes from '../settings/Modes.svelte'
  import ViewingProfiles from '../settings/ViewingProfiles.svelte'
  import RemovedItems from '../settings/RemovedItems.svelte'
  import SearchIndex from '../settings/SearchIndex.svelte'
  import Section from '../settings/Section.svelte'
  import Streets from '../settings/Streets.svelte'
  import TextRecognition from '../settings/TextRecognition.svelte'
  import Webhooks from '../settings/Webhooks.svelte'
  import { health } from '../state/health.svelte'
  import { imports } from '../state/imports.svelte'
  import { kinds } from '../state/kinds.svelte'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { Polled } from '../state/polled.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** What the person can choose, correct, keep and take along; its title is the state of the system. */
  const s = w.settings
  interface Loaded {
    devices: Device[]
    carried: Carried[]
    corrections: MadeCorrection[]
    browsers: Browser[]
  }
  let loaded = $state.raw<Loaded | undefined>()
  const wanted = $derived(findSettingsGroup(router.route) ?? 'general')
  const group = $derived(wanted === 'backup' && !lake.isOwner ? 'general' : wanted)
  const showExport = (isOpen: boolean) => findSettingsGroup(router.route) === 'data' && router.updateOn('settings', { id: isOpen ? 'export' : 'data' })

  $effect(() => health.poll())
  $effect(() => {
    void lake.dataVersion
    load().catch((e: unknown) => lake.report(e))
  })

  async function load() {
    const [d, c, made, browsers] = await Promise.all([devices(), carried(), corrections(), api.browsers(), kinds.load()])
    if (made.some((m) => 'lon' in m.correction)) await places.load()
    loaded = { devices: d, carried: c, corrections: made, browsers }
  }

  const life = $derived(lake.life)
  const backups = new Polled(backupStatus, 5000)
  const areBackupsDegraded = $derived(group === 'general' && !!health.latest?.parts.some((p) => p.name === 'backups' && p.status !== 'up'))
  $effect(() => (areBackupsDegraded ? backups.poll() : undefined))
  const concern = $derived(areBackupsDegraded ? (backups.error ? 'failed' : backups.latest?.concerns[0]) : undefined)
  const setUpStep = $derived(concern && isSetUpStep(concern) ? s.backup.concerns[concern] : undefined)
  const matter = $derived(health.asked ? matterOf(health.latest, concern) : undefined)
  const amiss = $derived.by(() => {
    if (matter !== 'backups') return matter && s.matters[matter]
    return concern && { title: `*${s.backup.concerns[concern].title}*`, text: s.backup.concerns[concern].text, action: s.backup.open }
  })
  const lastBackup = $derived.by(() => {
    const at = (health.metrics.get('lake_backup_last_timestamp_seconds') ?? 0) * 1000
    return at ? s.when(recentDay(at), clock(at)) : ''
  })
  const lead = $derived(amiss ? amiss.text : `${life ? s.kept(life.days, longDay(life.first)) : s.keptNone} ${lake.summary?.sample ? s.keptSample : ''} ${lastBackup && s.lastBackup(lastBackup)}`)
  /** Parts of the system that matter to everybody, with what is said while they are well. */
  const parts = $derived(
    [['backups', s.facts.backup, s.facts.everyNight], ['derived', s.facts.derived, s.facts.upToDate]].flatMap(([name, title, well]) => {
      const part = health.latest?.parts.find((p) => p.name === name)
      return part ? [{ title, state: part.status === 'up' ? well : name === 'backups' && setUpStep ? s.backup.notSetUp : s.facts.attention }] : []
    }),
  )

  let stored = $state.raw<Counts>({})
  /** Changes with these counts, but not with every point that a phone sends. */
  const version = $derived(lake.summary && JSON.stringify({ ...lake.summary.counts, point: !!lake.summary.fixes }))
  $effect(() => {
    if (group !== 'data' || !version) return
    const stop = new AbortController()
    api.countStored(stop.signal).then(
      (counts) => (stored = counts),
      (e: unknown) => stop.signal.aborted || lake.report(e),
    )
    return () => stop.abort()
  })

  const held = $derived(describeKinds(kinds.all, lake.summary?.fixes ? { ...stored, point: lake.summary.fixes } : stored).filter((k) => k.text))
  const here = $derived(loaded?.browsers.find((b) => b.current))
  const others = $derived(loaded ? loaded.browsers.length - (here ? 1 : 0) : 0)
</script>

<div class="page" data-idle={!!loaded && health.asked}>
  {#if group === 'general'}
    <header class={{ unknown: !health.asked }}>
      <h1 class="large"><Rich text={amiss ? amiss.title : s.well} /></h1>
      <p class="lead dim">{lead}</p>
    </header>
    {#if matter && amiss?.action}
      <p class="actions">
        {#if matter === 'away'}<button class="button primary" onclick={() => void health.load()}>{amiss.action}</button>
        {:else}<a class="button primary" href={matter === 'ingest' ? '#/add' : matter === 'backups' ? '#/settings/backup' : '#/status'}>{amiss.action}</a>{/if}
      </p>
    {:else if setUpStep}
      <p class="actions step" data-testid="backup-notice"><span>{setUpStep.text}</span><a class="button" href="#/settings/backup">{s.backup.setUp}</a></p>
    {/if}
  {:else}
    <h1>{w.navigation.groups[group]}</h1>
  {/if}
  <div class="columns">
    <div class="sections">
      {#if group === 'general'}
        <ChecklistSettings />
        <Look />
        <Streets />
        <SearchIndex isTarget={router.route.id === 'search' && !!loaded} />
        <ModelSettings isTarget={router.route.id === 'language-model' && !!loaded} />
        <TextRecognition isTarget={router.route.id === 'ocr' && !!loaded} />
      {:else if group === 'history'}
        <Homes />
        <Modes corrections={loaded?.corrections} />
        <ViewingProfiles />
        <Corrections corrections={loaded?.corrections} places={places.all ?? []} devices={loaded?.devices ?? []} />
      {:else if group === 'connections'}
        <Connections />
        <Devices devices={loaded?.devices} carried={loaded?.carried ?? []} />
        {#if lake.isOwner}<Immich isTarget={router.route.id === 'immich' && !!loaded} />{/if}
        <ApiKeys />
        <Webhooks />
      {:else if group === 'data'}
        <Section title={s.export}>
          <div class="line">
            <span>{s.take} <span class="dim">{s.takeText}</span></span>
            <button class="button" disabled={lake.isEmpty} onclick={() => showExport(true)}>{s.export}</button>
          </div>
        </Section>
        {#if held.length}
          <Section title={s.kinds}>
            <div class="held" data-testid="stored-kinds"><KindRows rows={held} /></div>
            <p class="line small dim">{s.kindsText}</p>
          </Section>
        {/if}
        <Section title={s.keptSafe}>
          <div class="line">
            <span>{s.originals} <span class="dim">{imports.originals.files ? s.originalsText(imports.originals.files, imports.originals.bytes) : s.originalsNone}</span></span>
            <a class="link" href="#/add">{s.show}</a>
          </div>
        </Section>
        <RemovedItems />
      {:else if group === 'backup'}
        <BackupSettings />
      {:else}
        <DisplayName />
        {#if lake.session && !lake.isOwner}
          <Section title={w.accounts.yours}><p class="line"><span><bdi>{lake.session.account.name}</bdi> <span class="dim">{w.accounts.privacy}</span></span></p></Section>
        {/if}
        {#if lake.session && !lake.session.open}
          {const onchange = $derived(() => load().catch((e: unknown) => lake.report(e)))}
          <PasswordSettings {onchange} />
          <SecondFactorSettings {onchange} />
        {/if}
        <OidcSettings />
        <Section title={s.browsers}>
          {#if lake.session?.open}<p class="line">{s.open}</p>
          {:else}
            <div class="line">
              <span>{s.thisBrowser} <span class="dim">{here?.browser ?? ''}</span></span>
              <button class="link" onclick={() => lake.signOut()}>{s.signOut}</button>
            </div>
            {#if others > 0}<div class="line"><span>{s.otherBrowsers(others)}</span><a class="link" href="#/sessions">{s.show}</a></div>{/if}
          {/if}
        </Section>
        <Section title={w.pages.audit}>
          <div class="line"><span>{w.audit.summary}</span><a class="link" href="#/audit" aria-label="{s.show}: {w.pages.audit}">{s.show}</a></div>
        </Section>
      {/if}
    </div>
    {#if group === 'general'}
      <aside>
        <h2>{s.system}</h2>
        <table class="facts">
          <tbody>
            {#if life}<tr><th>{s.facts.days}</th><td>{count(life.days)}</td></tr>{/if}
            {#if lake.summary}<tr><th>{s.facts.points}</th><td>{count(lake.summary.fixes)}</td></tr>{/if}
            {#each parts as p (p.title)}<tr><th>{p.title}</th><td>{p.state}</td></tr>{/each}
            {#if lake.session}<tr><th>{s.facts.version}</th><td>{lake.session.version}</td></tr>{/if}
          </tbody>
        </table>
        <nav aria-label={s.system}>
          {#if lake.isOwner}<a class="button" href="#/status">{w.navigation.administration}</a>{/if}
          <a class="button plain" href="#/about">{s.about}</a>
        </nav>
      </aside>
    {/if}
  </div>
</div>
<Export bind:open={() => router.route.id === 'export', showExport} />

<style>
  .unknown {
    visibility: hidden;
  }

  .step {
    align-items: center;
    column-gap: var(--s16);
  }

  .held {
    padding: 0 var(--s12);
  }

  .facts th {
    color: var(--dim);
  }

  nav {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4);
    margin-top: var(--s16);
  }

  @media (max-width: 700px) {
    .held {
      padding: 0;
    }
  }
</style>
