<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import { count } from '../words/format'
  import { w } from '../words'
  import { alertsIn, overview } from './alerts.svelte'

  /** Links to the Alerts page while an alert is firing. With `strip`, it is a row of text above the tabs of phones. */
  let { strip = false }: { strip?: boolean } = $props()
  const firing = $derived(alertsIn('firing').length)
  const label = $derived(w.settings.alerts.badge(firing))

  $effect(() => overview.poll())
</script>

{#if firing}
  <a class={strip ? 'strip small' : 'button plain'} href="#/alerts" aria-label={label} title={label} data-testid="alert-badge">
    <TriangleAlert size={strip ? 16 : 20} strokeWidth={1.75} aria-hidden="true" />{strip ? label : count(firing)}
  </a>
{/if}

<style>
  a.button,
  a.strip {
    color: var(--bad);
  }

  .button {
    flex: none;
    margin-inline-start: var(--s8);
  }

  .strip {
    display: flex;
    grid-column: 1 / -1;
    align-items: center;
    justify-content: center;
    gap: var(--s8);
    height: 32px;
    background: var(--press);
    font-weight: 620;
  }
</style>
