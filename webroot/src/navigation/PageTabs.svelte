<script lang="ts">
  import { availableTopics } from '../browse/topics.svelte'
  import { findSettingsGroup, SETTINGS_GROUPS } from '../logic/navigation'
  import { isSystemPage, SYSTEM_PAGES } from '../logic/url'
  import { lake } from '../state/lake.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'
  import { linkTo } from './links'
  import Links from './Links.svelte'

  /** The neighbours of a page among the topics, the settings or the administrator's pages. */
  const tabs = $derived.by(() => {
    if (router.route.page === 'browse' && availableTopics.all.length > 1) return { title: w.pages.browse, links: availableTopics.all.map((id) => linkTo({ page: 'browse', id })) }
    const shown = findSettingsGroup(router.route)
    if (shown) {
      const links = SETTINGS_GROUPS.filter((group) => lake.isOwner || group !== 'backup').map((group) => ({ name: w.navigation.groups[group], href: group === 'sharing' ? href(group) : href('settings', group), isCurrent: group === shown }))
      return { title: w.pages.settings, links }
    }
    return lake.isOwner && isSystemPage(router.route.page) ? { title: w.navigation.administration, links: ['status' as const, ...SYSTEM_PAGES].map((page) => linkTo({ page })) } : undefined
  })

  function revealCurrent(row: HTMLElement) {
    const current = tabs && row.querySelector<HTMLElement>('[aria-current]')
    if (current) row.scrollLeft = current.offsetLeft - (row.clientWidth - current.clientWidth) / 2
  }
</script>

{#if tabs}<nav aria-label={tabs.title} {@attach revealCurrent} data-testid="page-tabs"><Links links={tabs.links} /></nav>{/if}

<style>
  nav {
    display: flex;
    grid-row: 2;
    padding: var(--s4) calc(var(--margin) - var(--s12));
    overflow-x: auto;
    border-bottom: 1px solid var(--line);
    white-space: nowrap;
    scrollbar-width: thin;
  }

  nav :global(a) {
    padding: var(--s8) var(--s12);
    border-radius: var(--r);
    color: var(--dim);
  }

  nav :global(:is(a:hover, a[aria-current])) {
    background: var(--press);
    color: var(--text);
  }
</style>
