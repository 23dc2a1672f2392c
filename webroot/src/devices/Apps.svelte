<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import type { App } from '../api/devices'
  import { appName } from '../logic/live'
  import { w } from '../words'

  /** The apps that can send: the usual ones, and on request all. */
  let { onchoose }: { onchoose: (app: App) => void } = $props()
  const s = w.live.apps
  const FEW = 8
  const APPS: [App, string][] = [
    ['owntracks', s.both], ['overland', 'iPhone'], ['gpslogger', 'Android'], ['traccar-client', s.both], ['dawarich', s.dawarich],
    ['health-auto-export', 'iPhone'], ['health-connect-webhook', 'Android'], ['listenbrainz', s.music], ['colota', 'Android'], ['osmand', s.both],
    ['phonetrack', 'Android'], ['ulogger', 'Android'], ['home-assistant', ''], ['traccar-server', s.server], ['webhook', s.webhook], ['api', s.api], ['other', s.other],
  ]
  let all = $state(false)
</script>

<div class="menu">
  {#each all ? APPS : APPS.slice(0, FEW) as [app, about], i (app)}
    <button onclick={() => onchoose(app)} {@attach i === FEW && ((el) => el.focus())}><span><b>{appName(app)}</b> <span class="dim">{about}</span></span><ChevronRight size={18} strokeWidth={1.75} aria-hidden="true" /></button>
  {/each}
  {#if !all}<button onclick={() => (all = true)}><span><b>{s.more}</b> <span class="dim">{s.moreText}</span></span><ChevronDown size={18} strokeWidth={1.75} aria-hidden="true" /></button>{/if}
</div>

<style>
  .menu {
    margin: 0 calc(-1 * var(--s12));
  }

  button {
    justify-content: space-between;
    min-height: 48px;
  }
</style>
