<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import CircleUser from '@lucide/svelte/icons/circle-user-round'
  import Plus from '@lucide/svelte/icons/plus'
  import AlertBadge from '../alerts/AlertBadge.svelte'
  import { availableTopics } from '../browse/topics.svelte'
  import { findSettingsGroup } from '../logic/navigation'
  import { isSystemPage } from '../logic/url'
  import AccountLinks from '../navigation/AccountLinks.svelte'
  import { linkTo, listEntries, nameAccount } from '../navigation/links'
  import Links from '../navigation/Links.svelte'
  import Menu from '../navigation/Menu.svelte'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import Mark from './Mark.svelte'
  import SearchField from './SearchField.svelte'

  const isNew = $derived(lake.isEmpty)
</script>

<header class={{ new: isNew }}>
  <a class="mark" href="#/{lake.startPage}" aria-label="Datapunk Lake"><Mark />{#if isNew}<b>Datapunk Lake</b>{/if}</a>
  {#if !isNew}
    <nav aria-label={w.bar.main}>
      {#each listEntries() as { name, routes } (name)}
        {const links = $derived(routes.map(linkTo))}
        {#if links.length > 1}
          <Menu {name} prepare={name === 'library' ? availableTopics.refresh : undefined} isCurrent={links.some((link) => link.isCurrent)}>
            {#snippet label()}{w.navigation.entries[name]}<ChevronDown size={14} aria-hidden="true" />{/snippet}
            <Links {links} />
          </Menu>
        {:else}<Links {links} />{/if}
      {/each}
    </nav>
    {#if lake.summary?.sample}<a class="sample small" href="#/add" data-testid="sample-mark">{w.bar.sample}</a>{/if}
    <SearchField />
    <a class={['button add', { disabled: !lake.online }]} href="#/add" aria-label={w.bar.addData} aria-current={router.route.page === 'add' ? 'page' : undefined}>
      <Plus size={18} strokeWidth={1.75} /><span>{w.bar.addData}</span>
      {#if imports.active.length}<i title={w.bar.running}></i>{/if}
    </a>
  {/if}
  {#if lake.isOwner}<AlertBadge />{/if}
  <Menu name="account" isCurrent={!!findSettingsGroup(router.route) || isSystemPage(router.route.page)}>
    {#snippet label()}<CircleUser size={24} strokeWidth={1.5} aria-hidden="true" /><span class="visually-hidden">{w.navigation.accountMenu}</span> <bdi class="name">{nameAccount()}</bdi>{/snippet}
    <a href="#/settings/account"><span class="who small">{w.navigation.signedInAs} <b><bdi>{nameAccount()}</bdi></b></span></a>
    <AccountLinks />
  </Menu>
</header>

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

  nav {
    display: flex;
    align-items: center;
    gap: var(--s24);
    margin-inline-end: auto;
    padding-inline: var(--s12);
    white-space: nowrap;
  }

  header > :global(button),
  nav > :global(:is(a, button)) {
    display: flex;
    align-items: center;
    gap: var(--s4);
    padding: 16px 0;
    outline-offset: -2px;
    color: var(--dim);
    font-weight: 500;
    transition: color var(--ease);
  }

  :is(header, nav) > :global(:hover:is(a, button)) {
    color: var(--text);
  }

  :is(header, nav) > :global([aria-current]) {
    box-shadow: inset 0 -2px var(--text);
    color: var(--text);
    font-weight: 620;
  }

  .sample {
    padding: 2px var(--s8);
    background: var(--press);
    font-weight: 620;
    white-space: nowrap;
    margin-inline: var(--s8);
    border-radius: var(--r);
  }

  .add {
    position: relative;
    flex: none;
    margin-inline-start: var(--s8);
  }

  .add[aria-current] {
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

  header > :global(button) {
    flex: none;
    margin-inline-start: var(--s12);
  }

  .new .mark {
    margin-inline-end: auto;
  }

  .name {
    max-width: 120px;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .who {
    overflow-wrap: anywhere;
  }

  @media (max-width: 1250px) {
    .add {
      width: var(--control);
      padding: 0;
    }

    .add span {
      display: none;
    }
  }

  @media (max-width: 1060px) {
    header {
      padding: 0 var(--s12);
    }

    nav {
      gap: var(--s12);
      padding-inline: 0 var(--s8);
    }

    .name,
    nav :global(svg) {
      display: none;
    }

    .sample {
      margin-inline-start: 0;
    }
  }

  @media (max-width: 700px) {
    header {
      display: none;
    }
  }
</style>
