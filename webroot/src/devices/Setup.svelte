<script lang="ts">
  import type { Issued } from '../api/devices'
  import { appName } from '../logic/live'
  import Choice from '../parts/Choice.svelte'
  import CopyValue from '../parts/CopyValue.svelte'
  import QrCode from '../parts/QrCode.svelte'
  import { w } from '../words'

  /** What tells an app where to send: a code, a link for the phone itself, or values to type. */
  let { issued, typing = $bindable() }: { issued: Issued; typing: boolean } = $props()
  const s = w.live.connect
  let chosen = $state(0)
  const { ways } = $derived(issued.setup)
  const { app } = $derived(issued.device)
  const code = $derived(ways[chosen]?.code)
</script>

{#if ways.length > 1}<div><Choice label={s.via} options={ways.map((way, i) => [i, way.via.toUpperCase()] as const)} value={chosen} onchoose={(i) => (chosen = i)} /></div>{/if}
{#if code && !typing}
  <QrCode rows={code.rows} label={s.code} />
  <p class="dim">{s.scan[code.scan](appName(app))} {app === 'owntracks' ? s.allowLinks : code.scan === 'copy' ? s.where[app] : ''}</p>
  {#if code.scan === 'camera'}<a class="button here" href={code.text}>{s.openHere(appName(app))}</a>{/if}
{:else}
  <p class="dim">{s.where[app] ?? s.inSettings}</p>
  <dl>
    {#each Object.entries(ways[chosen]?.values ?? {}) as [name, value] (name)}
      <CopyValue label={s.values[name] ?? name} {value} shown={name === 'auth' ? s.on : value} />
    {/each}
  </dl>
{/if}
<p class="dim" data-testid="unreachable">{issued.setup.reach === 'network' ? s.onlyAtHome : ''} {s.unreachable(app)}</p>
<p class="dim">{s.once} {#if code}<button class="link" onclick={() => (typing = !typing)}>{typing ? s.scanInstead : s.typeInstead}</button>{/if}</p>

<style>
  @media (min-width: 701px) and (pointer: fine) {
    .here {
      display: none;
    }
  }
</style>
