<script lang="ts">
  import Camera from '@lucide/svelte/icons/camera'
  import Timeline from '@lucide/svelte/icons/chart-no-axes-gantt'
  import MapIcon from '@lucide/svelte/icons/map'
  import MenuIcon from '@lucide/svelte/icons/menu'
  import Plus from '@lucide/svelte/icons/plus'
  import Search from '@lucide/svelte/icons/search'
  import Sun from '@lucide/svelte/icons/sun'
  import AlertBadge from '../alerts/AlertBadge.svelte'
  import { availableTopics } from '../browse/topics.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import AccountLinks from './AccountLinks.svelte'
  import { linkTo, listEntries, nameAccount } from './links'
  import Links from './Links.svelte'
  import Menu from './Menu.svelte'

  /** The navigation of a phone: the pages of daily use, and a menu with all the others. */
  const TABS = [['today', Sun], ['life', Timeline], ['map', MapIcon], ['search', Search], ['photos', Camera], ['add', Plus]] as const
  const MAX_TABS = 5

  const entries = $derived(listEntries())
  const tabs = $derived(TABS.filter(([page]) => page === 'search' || page === 'add' || entries.some(({ name }) => name === page)).slice(0, MAX_TABS))
</script>

<nav class="tabs" style:--count={tabs.length + 1} aria-label={w.bar.main}>
  {#if lake.summary?.sample}<a class="sample small" href="#/add" data-testid="sample-mark">{w.bar.sample}</a>{/if}
  {#if lake.isOwner}<AlertBadge strip />{/if}
  {#each tabs as [page, Icon] (page)}
    {const { name, href, isCurrent } = $derived(linkTo({ page }))}
    <a class="tab" {href} aria-current={isCurrent ? 'page' : undefined}><Icon size={22} strokeWidth={1.75} aria-hidden="true" />{page === 'add' ? w.bar.add : name}</a>
  {/each}
  <Menu name="more" prepare={availableTopics.refresh} isCurrent={!tabs.some(([page]) => linkTo({ page }).isCurrent)}>
    {#snippet label()}<MenuIcon size={22} strokeWidth={1.75} aria-hidden="true" />{w.bar.more}{/snippet}
    {#each entries.filter(({ name }) => !tabs.some(([page]) => page === name)) as { name, routes } (name)}
      <section><h2 class="small dim">{w.navigation.entries[name]}</h2><Links links={routes.map(linkTo)} /></section>
    {/each}
    <section>
      <h2 class="small dim">{w.navigation.signedInAs} <b><bdi>{nameAccount()}</bdi></b></h2>
      <a href="#/add">{w.bar.addData}</a>
      <AccountLinks />
    </section>
  </Menu>
</nav>

<style>
  nav {
    display: none;
    grid-row: 4;
    grid-template-columns: repeat(var(--count), 1fr);
    border-top: 1px solid var(--line);
    background: var(--ground);
  }

  .sample {
    grid-column: 1 / -1;
    height: 24px;
    padding: 2px;
    background: var(--press);
    font-weight: 620;
    text-align: center;
  }

  nav > :global(:is(.tab, button)) {
    display: grid;
    height: calc(var(--tabs) - 1px);
    padding: 0 0 env(safe-area-inset-bottom);
    place-content: center;
    justify-items: center;
    gap: 2px;
    color: var(--dim);
    font: 500 var(--t13);
  }

  nav > :global([aria-current]) {
    box-shadow: inset 0 2px var(--text);
    color: var(--text);
    font-weight: 620;
  }

  section {
    display: grid;
    grid-template-columns: 1fr 1fr;
  }

  section + section {
    border-top: 1px solid var(--line);
  }

  h2 {
    grid-column: 1 / -1;
    padding: var(--s12) var(--s12) 0;
    overflow-wrap: anywhere;
  }

  @media (max-width: 700px) {
    nav {
      display: grid;
    }
  }
</style>
