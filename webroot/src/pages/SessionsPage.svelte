<script lang="ts">
  import Monitor from '@lucide/svelte/icons/monitor'
  import Smartphone from '@lucide/svelte/icons/smartphone'
  import { command } from '../api/command'
  import * as api from '../api/lake'
  import type { Browser } from '../api/types'
  import { recentDay } from '../words/format'
  import Rich from '../parts/Rich.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** The browsers that are signed in, each with its way out. */
  const s = w.settings.sessions
  let browsers = $state.raw<Browser[] | undefined>()

  const isPhone = (b: Browser) => /Android|iPhone|iPad/.test(b.browser)

  async function load() {
    browsers = await api.browsers()
  }

  async function run(action: () => Promise<unknown>) {
    try {
      await action()
      await load()
    } catch (e) {
      lake.report(e)
    }
  }

  const signOut = (b: Browser) => (b.current ? lake.signOut() : run(() => api.signOutBrowser(b.id)))

  async function signOutEverywhere() {
    try {
      await api.signOutEverywhere()
      await lake.signOut()
    } catch (e) {
      lake.report(e)
    }
  }

  $effect(() => void run(load))
</script>

<div class="page" data-idle={!!browsers}>
  <h1 class="large"><Rich text={lake.session?.open ? s.open : browsers ? s.title(browsers.length) : `*${s.loading}*`} /></h1>
  <p class="lead dim">{#if lake.session?.open}{s.openText}{:else if lake.isOwner}<Rich text={s.text(command('link'))} />{:else if lake.session}{w.accounts.sessionsHelp}{/if}</p>
  {#if browsers?.length}
    <ul class="rows" data-testid="browsers">
      {#each browsers as b (b.id)}
        <li>
          {#if isPhone(b)}<Smartphone size={20} strokeWidth={1.75} aria-hidden="true" />{:else}<Monitor size={20} strokeWidth={1.75} aria-hidden="true" />{/if}
          <p><b>{b.browser}</b>{#if b.current}, {s.current}{/if}<br /><span class="dim">{s.since(recentDay(b.created), recentDay(b.used))}</span></p>
          <button class="link" onclick={() => signOut(b)} aria-label={s.signOut(b.browser, b.current)}>{w.settings.signOut}</button>
        </li>
      {/each}
    </ul>
    {#if browsers.length > 1}<p class="actions"><button class="button bad" onclick={signOutEverywhere}>{s.everywhere}</button></p>{/if}
  {:else if !browsers}
    <div class="skeleton"></div>
  {/if}
</div>

<style>
  .lead {
    max-width: 760px;
  }

  ul,
  .skeleton {
    max-width: 760px;
    margin-top: var(--s24);
  }

  li {
    display: grid;
    grid-template-columns: 20px 1fr auto;
    align-items: center;
    gap: var(--s16);
    padding: var(--s12) 0;
  }

  .skeleton {
    height: 140px;
  }
</style>
