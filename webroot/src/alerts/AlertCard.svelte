<script lang="ts">
  import BellOff from '@lucide/svelte/icons/bell-off'
  import OctagonAlert from '@lucide/svelte/icons/octagon-alert'
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import { type Alert, muteAlert, type RuleName, unmuteAlert } from '../api/alerts'
  import { dateTime } from '../words/format'
  import { formatRoute, type Page } from '../logic/url'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { change, readFacts } from './alerts.svelte'

  /** An active alert: what is wrong, what to do, and how to mute it. */
  let { alert }: { alert: Alert } = $props()

  /** Where the cause is shown, if not on the System page. */
  const PAGES: Partial<Record<RuleName, Page>> = {
    'import-failed': 'add', 'import-stuck': 'add', 'import-rejects': 'add', 'device-silent': 'devices', 'live-rejects': 'devices',
    'quorum-lost': 'cluster', 'replica-lagging': 'cluster', 'replica-down': 'cluster', 'shard-unreachable': 'cluster',
    'connection-failing': 'settings', 'export-due': 'sources',
    'backup-overdue': 'settings', 'backup-incomplete': 'settings', 'backup-unverified': 'settings', 'backup-key-unconfirmed': 'settings', 'backup-single': 'settings',
  }
  const SILENCES = { hour: 60, day: 1440, week: 10_080 } as const
  const s = w.settings.alerts

  const words = $derived(s.rules[alert.rule])
  const title = $derived(words.title(readFacts(alert)))
  const firing = $derived(alert.state === 'firing')
  const critical = $derived(alert.severity === 'critical')
  const Icon = $derived(!firing ? BellOff : critical ? OctagonAlert : TriangleAlert)
  const page = $derived(PAGES[alert.rule] ?? 'status')
  const status = $derived(alert.silenced_until ? s.silencedUntil(dateTime(alert.silenced_until)) : firing ? s.severities[alert.severity] : s.dismissed)

  async function mute(minutes?: number) {
    const { id } = alert
    if (await change(() => muteAlert(id, minutes))) toasts.info(minutes ? s.silencedToast : s.dismissedToast, { label: s.undo, run: () => void change(() => unmuteAlert(id)) })
  }
</script>

<li class={['card note', { bad: firing }]} data-testid="alert" data-state={alert.state}>
  <Icon size={20} strokeWidth={1.75} aria-hidden="true" />
  <div>
    <h2>{title}</h2>
    <p class="dim small">{status} · {s.since(dateTime(alert.started))}</p>
    <p class="text">{words.detail(readFacts(alert))} {words.advice}</p>
    <div class="tools">
      <a class="button" href={formatRoute(page === 'devices' ? { page, id: alert.parameters.device } : page === 'settings' ? { page, id: alert.rule === 'connection-failing' ? 'connections' : 'backup' } : { page })} aria-label="{s.details}: {title}">{s.details}</a>
      {#if firing}
        <button class="button plain" aria-label="{s.dismiss}: {title}" onclick={() => mute()}>{s.dismiss}</button>
        <span class="silence" role="group" aria-label="{s.silence}: {title}">
          <span class="dim" aria-hidden="true">{s.silence}</span>
          {#each Object.entries(SILENCES) as [name, minutes] (name)}
            <button class="button plain" onclick={() => mute(minutes)}>{s.silences[name as keyof typeof SILENCES]}</button>
          {/each}
        </span>
      {:else}
        <button class="button plain" aria-label="{s.unmute}: {title}" onclick={() => change(() => unmuteAlert(alert.id))}>{s.unmute}</button>
      {/if}
    </div>
  </div>
</li>

<style>
  li {
    margin-top: var(--s12);
    padding: var(--s16);
    overflow-wrap: anywhere;
  }

  li > div {
    flex: 1;
    min-width: 0;
  }

  .text {
    margin: var(--s8) 0 var(--s12);
  }

  .tools,
  .silence {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s4);
  }

  .silence .button {
    padding-inline: var(--s8);
  }

  @media (max-width: 700px) {
    .tools {
      margin-inline-start: -32px;
    }

    .silence {
      gap: 0;
    }
  }

  @media (min-width: 701px) {
    .silence {
      margin-inline-start: auto;
    }
  }
</style>
