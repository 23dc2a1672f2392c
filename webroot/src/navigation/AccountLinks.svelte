<script lang="ts">
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  const s = w.navigation
</script>

<a href="#/settings">{w.pages.settings}</a>
{#if !lake.isEmpty}<a href="#/sources">{w.pages.sources}</a>{/if}
<a href="#/devices">{w.pages.devices}</a>
<a href="#/sharing">{w.pages.sharing}</a>
{#if !lake.isEmpty}<a href="#/settings/export">{s.export}</a>{/if}
{#if lake.isOwner}
  <a href="#/accounts">{s.invite}</a>
  <a href="#/status">{s.administration}</a>
{/if}
{#if !lake.session?.open}<button onclick={() => lake.signOut()}>{w.settings.signOut}</button>{/if}
