<script lang="ts">
  import AlertCard from '../alerts/AlertCard.svelte'
  import { alertsIn, change, overview, readFacts } from '../alerts/alerts.svelte'
  import Receivers from '../alerts/Receivers.svelte'
  import RuleRow from '../alerts/RuleRow.svelte'
  import { type Alert, type AlertRule, checkAlerts } from '../api/alerts'
  import { clock, dateTime } from '../words/format'
  import Rich from '../parts/Rich.svelte'
  import Section from '../settings/Section.svelte'
  import { w } from '../words'

  /** Active and resolved alerts, their receivers and their rules. */
  const s = w.settings.alerts
  const firing = $derived(alertsIn('firing'))
  const muted = $derived(alertsIn('silenced', 'dismissed'))
  const resolved = $derived(overview.latest?.alerts.filter((alert) => alert.resolved))
  let checking = $state(false)

  $effect(() => overview.poll())

  async function check() {
    if (checking) return
    checking = true
    await change(checkAlerts)
    checking = false
  }
</script>

{#snippet ruleRow(rule: AlertRule)}<RuleRow {rule} />{/snippet}

{#snippet resolvedRow(alert: Alert)}
  <div class="past" data-testid="resolved-alert">
    <p>{s.rules[alert.rule].title(readFacts(alert))}</p>
    <p class="dim small">{dateTime(alert.started)} – {dateTime(alert.resolved ?? alert.started)}</p>
  </div>
{/snippet}

<div class="page" data-idle={Boolean(overview.latest ?? overview.error)}>
  {#if !overview.latest}
    <h1>{s.title}</h1>
    <p class="lead dim" role="status">{overview.error ? w.settings.cluster.retrying(overview.error) : s.loading}</p>
  {:else}
    <h1 class="large" aria-live="polite" data-testid="state"><Rich text={s.headline(firing.length, muted.length)} /></h1>
    <div class="content">
      <p class="dim">
        {s.checked(clock(overview.receivedAt))}
        <button class="link" aria-busy={checking} onclick={check}>{checking ? s.checking : s.check}</button>
      </p>
      <p class="wrong" role="status">{overview.error || (overview.latest.current ? '' : s.incomplete)}</p>
      <ul aria-label={s.title}>
        {#each [...firing, ...muted] as alert (alert.id)}<AlertCard {alert} />{/each}
      </ul>
      <div class="sections">
        <Receivers receivers={overview.latest.receivers} />
        <Section title={s.history} items={resolved} row={resolvedRow} none={s.noHistory} />
        <Section title={s.rulesTitle} items={overview.latest.rules} row={ruleRow} few={overview.latest.rules.length} />
      </div>
    </div>
  {/if}
</div>

<style>
  .content {
    max-width: 960px;
    margin-top: var(--s8);
  }

  .sections {
    margin-top: var(--s24);
  }

  .past {
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }
</style>
