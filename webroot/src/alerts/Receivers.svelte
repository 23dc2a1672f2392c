<script lang="ts">
  import { type AlertReceiver, type Delivery, testReceiver } from '../api/alerts'
  import { dateTime } from '../words/format'
  import Section from '../settings/Section.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { change } from './alerts.svelte'

  /** Where notifications go, and how that went. Receivers are settings, so the page can only test them. */
  let { receivers }: { receivers: AlertReceiver[] } = $props()
  const s = w.settings.alerts.receivers
  const EXAMPLES = ['lake.alerts.ntfy.url=https://ntfy.sh/TOPIC', 'lake.alerts.email.server=smtp://HOST:587', 'lake.alerts.webhook.url=https://HOST/PATH']
  let testing = $state<string[]>([])

  function outcome({ outcome, status }: Delivery) {
    if (outcome === 'refused') return s.refused(status)
    if (outcome === 'partly-delivered') return s.partlyDelivered(status)
    return outcome === 'login-failed' ? s.loginFailed : w.settings.webhooks.outcomes[outcome]
  }

  async function test({ name }: AlertReceiver) {
    if (testing.includes(name)) return
    testing = [...testing, name]
    await change(async () => toasts.info(outcome(await testReceiver(name))))
    testing = testing.filter((other) => other !== name)
  }
</script>

{#snippet row(receiver: AlertReceiver)}
  <div class="text" data-testid="receiver">
    <p>{s.names[receiver.name]} <span class="dim">{receiver.target}</span></p>
    {#if receiver.last}
      <p class={receiver.last.outcome === 'delivered' ? 'dim small' : 'wrong'}>{dateTime(receiver.last.at)} · {outcome(receiver.last)}</p>
      <p class="dim small">{s.counts(receiver.delivered, receiver.waiting, receiver.dropped)}</p>
    {:else}
      <p class="dim small">{s.unused}</p>
    {/if}
  </div>
  {const busy = $derived(testing.includes(receiver.name))}
  <button class="link" aria-busy={busy} aria-label="{s.test}: {s.names[receiver.name]}" onclick={() => test(receiver)}>{busy ? s.testing : s.test}</button>
{/snippet}

<Section title={s.title} items={receivers} {row}>
  {#if !receivers.length}
    <div class="line">
      <div class="text">
        <p>{s.none}</p>
        {#each EXAMPLES as example (example)}<p class="dim small"><code>{example}</code></p>{/each}
      </div>
    </div>
  {/if}
</Section>

<style>
  .text {
    padding: var(--s8) 0;
    overflow-wrap: anywhere;
  }
</style>
