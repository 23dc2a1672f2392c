<script lang="ts">
  import Camera from '@lucide/svelte/icons/camera'
  import FileText from '@lucide/svelte/icons/file-text'
  import HeartPulse from '@lucide/svelte/icons/heart-pulse'
  import Images from '@lucide/svelte/icons/images'
  import Mail from '@lucide/svelte/icons/mail'
  import MapIcon from '@lucide/svelte/icons/map'
  import MessageCircle from '@lucide/svelte/icons/message-circle'
  import Plus from '@lucide/svelte/icons/plus'
  import Rows3 from '@lucide/svelte/icons/chart-no-axes-gantt'
  import Settings from '@lucide/svelte/icons/settings'
  import Users from '@lucide/svelte/icons/users'
  import AlertBadge from '../alerts/AlertBadge.svelte'
  import { formatRoute, type Page } from '../logic/url'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import Mark from './Mark.svelte'
  import MoreMenu from './MoreMenu.svelte'
  import SearchField from './SearchField.svelte'
  import { sectionsOf, shownInBar } from './sections'

  /** Where each page belongs in the bar, and in the tabs of phones. */
  const HOME: Record<Page, Page> = {
    life: 'life', day: 'life', map: 'map', geofences: 'map', family: 'map', places: 'places', place: 'places', countries: 'places', trips: 'trips', trip: 'trips', years: 'years',
    photos: 'photos', mail: 'mail', chats: 'chats', people: 'people', vitals: 'vitals', documents: 'documents',
    memories: 'memories', search: 'memories', add: 'add', devices: 'settings', sharing: 'settings', zones: 'settings', settings: 'settings', status: 'settings', cache: 'settings', cluster: 'settings', pipeline: 'settings', traces: 'settings', alerts: 'settings', indexes: 'settings', accounts: 'settings', sessions: 'settings', audit: 'settings', about: 'settings', parts: 'settings',
  }
  const ICONS: Partial<Record<Page, typeof MapIcon>> = { map: MapIcon, photos: Camera, mail: Mail, chats: MessageCircle, people: Users, vitals: HeartPulse, documents: FileText }

  let width = $state(0)
  const here = $derived(HOME[router.route.page])
  const sections = $derived(sectionsOf(lake.summary, lake.life, !!lake.history))
  const linkTo = (page: Page) => ({ page, name: w.pages[page], href: formatRoute(page === 'map' ? router.lastMap : { page }), isCurrent: here === page })
  const links = $derived(sections.map(linkTo))
  const inBar = $derived(shownInBar(links.length, width))
  /** The second tab of a phone is the map, or else the first section with data. Memories lists the others. */
  const tabs = $derived([
    { ...linkTo('life'), icon: Rows3 },
    ...sections.flatMap((page) => (ICONS[page] ? [{ ...linkTo(page), icon: ICONS[page] }] : [])).slice(0, 1),
    { ...linkTo('memories'), icon: Images },
    { ...linkTo('add'), name: w.bar.add, icon: Plus },
    { ...linkTo('settings'), name: w.bar.you, icon: Settings },
  ])
  const tab = $derived(tabs.some((t) => t.isCurrent) ? here : 'memories')
  const current = (is: boolean) => (is ? 'page' : undefined)
  const isNew = $derived(lake.isEmpty)
</script>

<svelte:window bind:innerWidth={width} />

{#snippet sample()}{#if lake.summary?.sample}<a class="sample small" href="#/add" data-testid="sample-mark">{w.bar.sample}</a>{/if}{/snippet}

<header class:new={isNew} class:tight={width <= 900 || (links.length > 5 && width < 1400) || (links.length > 10 && width < 1600)}>
  <a class="mark" href="#/life" aria-label="Datapunk Lake"><Mark />{#if isNew}<b>Datapunk Lake</b>{/if}</a>
  {#if !isNew}
    <nav aria-label={w.bar.main}>
      {#each links.slice(0, inBar) as l (l.page)}<a href={l.href} aria-current={current(l.isCurrent)}>{l.name}</a>{/each}
      {#if inBar < links.length}<MoreMenu links={links.slice(inBar)} />{/if}
    </nav>
    {@render sample()}
    <SearchField />
    <a class="button add" href="#/add" aria-label={w.bar.addData} aria-current={current(here === 'add')} class:disabled={!lake.online}>
      <Plus size={18} strokeWidth={1.75} /><span>{w.bar.addData}</span>
      {#if imports.active.length}<i title={w.bar.running}></i>{/if}
    </a>
  {/if}
  {#if lake.isOwner}<AlertBadge />{/if}
  <a class="button plain icon tool settings" href="#/settings" aria-label={w.bar.settings} aria-current={current(here === 'settings')}><Settings size={20} strokeWidth={1.75} /></a>
</header>
<nav class="tabs" style:--count={tabs.length} aria-label={w.bar.main}>
  {@render sample()}
  {#if lake.isOwner}<AlertBadge strip />{/if}
  {#each tabs as { page, name, href, icon: Icon } (page)}
    <a {href} aria-current={current(tab === page)}><Icon size={22} strokeWidth={1.75} aria-hidden="true" />{name}</a>
  {/each}
</nav>

<style>
  header {
    display: flex;
    align-items: center;
    height: var(--bar);
    padding: 0 var(--s24);
    border-bottom: 1px solid var(--line);
    background: var(--ground);
  }

  .mark {
    display: flex;
    align-items: center;
    gap: var(--s12);
    margin-inline-end: var(--s12);
  }

  header nav {
    display: flex;
    align-items: center;
    gap: var(--s4);
    margin-inline-end: auto;
    padding-inline-end: var(--s8);
    white-space: nowrap;
  }

  header nav a {
    padding: 6px var(--s12);
    border-radius: var(--r);
    color: var(--dim);
    font-weight: 500;
    transition: background var(--ease), color var(--ease);
  }

  header nav a:hover {
    background: var(--press);
    color: var(--text);
  }

  header nav [aria-current] {
    margin: 0 var(--s12);
    padding: 16px 0;
    border-radius: 0;
    background: none;
    box-shadow: inset 0 -2px var(--text);
    color: var(--text);
    font-weight: 620;
  }

  .sample {
    padding: 2px var(--s8);
    background: var(--press);
    font-weight: 620;
    white-space: nowrap;
  }

  header .sample {
    margin-inline: var(--s8);
    border-radius: var(--r);
  }

  .add {
    position: relative;
    flex: none;
    margin-inline-start: var(--s8);
  }

  .add[aria-current],
  .settings[aria-current] {
    background: var(--press);
    box-shadow: inset 0 -2px var(--text);
  }

  .disabled {
    border-style: dashed;
    color: var(--dim);
  }

  .add i {
    position: absolute;
    top: -4px;
    inset-inline-end: -4px;
    width: 12px;
    height: 12px;
    border: 2px solid var(--ground);
    border-radius: 50%;
    background: var(--accent);
  }

  .settings {
    margin-inline-start: var(--s8);
  }

  .new .settings {
    margin-inline-start: auto;
  }

  .tabs {
    display: none;
  }

  .tight .add {
    width: var(--control);
    padding: 0;
  }

  .tight .add span {
    display: none;
  }

  .tight nav a:not([aria-current]) {
    padding: 6px var(--s8);
  }

  .tight nav [aria-current] {
    margin: 0 var(--s8);
  }

  @media (max-width: 700px) {
    header {
      display: none;
    }

    .tabs {
      display: grid;
      grid-template-columns: repeat(var(--count), 1fr);
      border-top: 1px solid var(--line);
      background: var(--ground);
    }

    .tabs .sample {
      grid-column: 1 / -1;
      height: 24px;
      text-align: center;
    }

    .tabs a:not(.sample) {
      display: grid;
      height: calc(var(--tabs) - 1px);
      padding-bottom: env(safe-area-inset-bottom);
      place-content: center;
      justify-items: center;
      gap: 2px;
      color: var(--dim);
      font: 500 var(--t13);
    }

    .tabs a[aria-current] {
      box-shadow: inset 0 2px var(--text);
      color: var(--text);
      font-weight: 620;
    }
  }
</style>
