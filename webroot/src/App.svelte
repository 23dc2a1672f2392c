<script lang="ts">
  import type { Component } from 'svelte'
  import { onMount } from 'svelte'
  import { awaitQuietFrame } from './api/open-reads'
  import { isTyping } from './logic/keys'
  import { isSystemPage, type Page } from './logic/url'
  import { linkTo } from './navigation/links'
  import PageTabs from './navigation/PageTabs.svelte'
  import PhoneTabs from './navigation/PhoneTabs.svelte'
  import InvitationPage from './pages/InvitationPage.svelte'
  import SignInPage from './pages/SignInPage.svelte'
  import Away from './parts/Away.svelte'
  import Bar from './parts/Bar.svelte'
  import DropOverlay from './parts/DropOverlay.svelte'
  import Hatch from './parts/Hatch.svelte'
  import KeysDialog from './parts/KeysDialog.svelte'
  import Toasts from './parts/Toasts.svelte'
  import { shareDialog } from './sharing/dialog.svelte'
  import { invitation } from './state/invitation.svelte'
  import { lake } from './state/lake.svelte'
  import { look } from './state/look.svelte'
  import { router } from './state/router.svelte'
  import { toasts } from './state/toasts.svelte'
  import { w } from './words'

  let keysOpen = $state(false)
  let goPressed = false

  /** Each page is a chunk of its own, so that the first one comes fast. */
  const PAGES: Record<Page, () => Promise<{ default: Component }>> = {
    today: () => import('./pages/TodayPage.svelte'),
    life: () => import('./pages/HomePage.svelte'),
    day: () => import('./pages/DayPage.svelte'),
    map: () => import('./pages/MapPage.svelte'),
    places: () => import('./pages/PlacesPage.svelte'),
    place: () => import('./pages/PlacePage.svelte'),
    countries: () => import('./pages/CountriesPage.svelte'),
    geofences: () => import('./pages/GeofencesPage.svelte'),
    family: () => import('./pages/FamilyPage.svelte'),
    sharing: () => import('./pages/SharingPage.svelte'),
    zones: () => import('./pages/ZonesPage.svelte'),
    trips: () => import('./pages/TripsPage.svelte'),
    trip: () => import('./pages/TripPage.svelte'),
    years: () => import('./pages/YearPage.svelte'),
    memories: () => import('./pages/MemoriesPage.svelte'),
    photos: () => import('./pages/PhotosPage.svelte'),
    mail: () => import('./pages/MailPage.svelte'),
    chats: () => import('./pages/ChatsPage.svelte'),
    people: () => import('./pages/PeoplePage.svelte'),
    vitals: () => import('./pages/VitalsPage.svelte'),
    documents: () => import('./pages/DocumentsPage.svelte'),
    payments: () => import('./pages/PaymentsPage.svelte'),
    browse: () => import('./pages/BrowsePage.svelte'),
    search: () => import('./pages/SearchPage.svelte'),
    add: () => import('./pages/AddPage.svelte'),
    sources: () => import('./pages/SourcesPage.svelte'),
    devices: () => import('./pages/DevicesPage.svelte'),
    settings: () => import('./pages/SettingsPage.svelte'),
    status: () => import('./pages/StatusPage.svelte'),
    cache: () => import('./pages/CachePage.svelte'),
    cluster: () => import('./pages/ClusterPage.svelte'),
    pipeline: () => import('./pages/PipelinePage.svelte'),
    traces: () => import('./pages/TracesPage.svelte'),
    alerts: () => import('./pages/AlertsPage.svelte'),
    indexes: () => import('./pages/IndexesPage.svelte'),
    accounts: () => import('./pages/AccountsPage.svelte'),
    sessions: () => import('./pages/SessionsPage.svelte'),
    audit: () => import('./pages/AuditPage.svelte'),
    about: () => import('./pages/AboutPage.svelte'),
    parts: () => import('./pages/PartsPage.svelte'),
  }

  const page = $derived(router.route.page)
  const isLocked = $derived(isSystemPage(page) && !lake.isOwner)
  const isWorkout = $derived(page === 'vitals' && !!router.route.id)
  const loading = $derived(isLocked ? import('./pages/AdministratorOnlyPage.svelte') : isWorkout ? import('./pages/WorkoutPage.svelte') : PAGES[page]())

  onMount(() => void (invitation.code || lake.connect()))

  $effect(() => {
    document.title = `${[linkTo(router.route).name, ['browse', 'mail', 'chats', 'people', 'zones', 'settings', 'sources'].includes(page) || isWorkout ? '' : router.route.id].filter(Boolean).join(' ')} · Datapunk Lake`
  })

  // Browser tests wait until `data-drawn` names the current address. A page's `data-idle` may still be that of the previous one.
  $effect(() => {
    void router.route
    const { dataset } = document.documentElement
    dataset['drawn'] = ''
    if (lake.entering) return
    const address = location.pathname + location.hash
    let isCurrent = true
    void loading.then(awaitQuietFrame, awaitQuietFrame).then(() => {
      if (isCurrent) dataset['drawn'] = address
    })
    return () => (isCurrent = false)
  })

  /** Moves the focus to the content of a new page, so that screen readers continue there. */
  let previousPage = ''
  $effect(() => {
    const next = isWorkout ? 'workout' : page
    if (previousPage && previousPage !== next && !isTyping(document.activeElement)) {
      const focusMain = () => document.getElementById('main')?.focus({ preventScroll: true })
      // A page is only rendered after its import has resolved and other callbacks have run.
      void loading.then(() => setTimeout(focusMain), focusMain)
    }
    previousPage = next
  })

  function skipToContent(event: MouseEvent) {
    event.preventDefault()
    document.getElementById('main')?.focus()
  }

  const GO: Record<string, Page> = { j: 'today', l: 'life', m: 'map', p: 'places', t: 'trips', y: 'years', f: 'photos', e: 'mail', n: 'chats', o: 'people', v: 'vitals', d: 'documents', a: 'add', s: 'settings', h: 'status', c: 'cache' }

  function onKeydown(e: KeyboardEvent) {
    if (e.key === 'z' && (e.ctrlKey || e.metaKey) && !isTyping(e.target)) {
      e.preventDefault()
      return toasts.undo()
    }
    if (isTyping(e.target) || e.ctrlKey || e.metaKey || e.altKey || lake.status !== 'ready') return
    const to = goPressed ? GO[e.key] : undefined
    goPressed = e.key === 'g'
    if (to) router.navigate(to === 'map' ? router.lastMap : { page: to })
    else if (e.key === '?') keysOpen = true
    else if (e.key === 't') look.toggleTheme()
    else return
    e.preventDefault()
  }
</script>

<svelte:window onkeydown={onKeydown} />
<Hatch />

{#if invitation.code || invitation.token}
  <InvitationPage />
{:else if lake.status === 'signed-out' && lake.refusal === 'second-factor-required'}
  {#await import('./second-factor/RequiredPage.svelte') then { default: RequiredPage }}<RequiredPage />{/await}
{:else if lake.status === 'signed-out'}
  <SignInPage />
{:else}
  <a class="skip button primary" href="#main" onclick={skipToContent}>{w.bar.skip}</a>
  <div class="frame">
    <Bar />
    <PhoneTabs />
    <PageTabs />
    <main id="main" tabindex="-1" aria-busy={lake.entering}>
      {#if !lake.entering}
        <!-- The key closes a page before it can react to the route of the next one. -->
        {#key loading}
          {#await loading}
            <h1 class="visually-hidden">{w.pages[page]}</h1>
          {:then { default: Page }}
            <svelte:boundary onerror={(e) => console.error(e)}>
              <Page />
              {#snippet failed(_, again)}
                <div class="page">
                  <h1>{w.failed.broken}</h1>
                  <p role="alert">{w.failed.brokenText} <button class="link" onclick={again}>{w.tryAgain}</button></p>
                </div>
              {/snippet}
            </svelte:boundary>
          {:catch}
            <div class="page">
              <h1>{w.failed.title}</h1>
              <p role="alert">{w.failed.text} <button class="link" onclick={() => location.reload()}>{w.tryAgain}</button></p>
            </div>
          {/await}
        {/key}
      {/if}
      <Away />
    </main>
  </div>
  {#if router.route.photo && !lake.entering}{#await import('./photos/Viewer.svelte') then { default: Viewer }}<Viewer />{/await}{/if}
  {#if router.route.document && !lake.entering}
    {#await import('./documents/Viewer.svelte') then { default: Viewer }}{#key router.route.document?.id}<Viewer />{/key}{/await}
  {/if}
  {#if shareDialog.subject}{#await import('./sharing/ShareDialog.svelte') then { default: ShareDialog }}<ShareDialog subject={shareDialog.subject} />{/await}{/if}
  <DropOverlay />
{/if}
<Toasts />
<KeysDialog bind:open={keysOpen} />

<style>
  .frame {
    display: grid;
    grid-template: auto auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
  }

  main {
    position: relative;
    grid-row: 3;
    min-height: 0;
    outline: 0;
  }

  .skip {
    position: fixed;
    z-index: 50;
    top: var(--s8);
    inset-inline-start: var(--s8);
    transform: translateY(-200%);
  }

  .skip:focus {
    transform: none;
  }
</style>
