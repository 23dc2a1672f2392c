<script lang="ts">
  import Signpost from '@lucide/svelte/icons/signpost'
  import WifiOff from '@lucide/svelte/icons/wifi-off'
  import { clock } from '../words/format'
  import { lake } from '../state/lake.svelte'
  import { relocation } from '../state/relocation.svelte'
  import { w } from '../words'

  /** One quiet line while the lake or its database is away, or after the account has moved. Looking goes on. */
  const since = $derived(lake.staleSince ?? lake.loadedAt)
</script>

{#if relocation.home && lake.status === 'ready'}
  <section class="card moved" role="status" data-testid="moved">
    <Signpost size={20} strokeWidth={1.75} aria-hidden="true" />
    <p>{w.shards.account.moved(new URL(relocation.home).host)} <button class="link" onclick={() => relocation.follow().catch((e: unknown) => lake.report(e))}>{w.shards.account.go}</button></p>
  </section>
{:else if !lake.online || lake.staleSince}
  <section class="card" role="status" data-testid="away">
    <WifiOff size={20} strokeWidth={1.75} aria-hidden="true" />
    <p>{lake.online ? w.away.database : w.away.lake} {#if since}{w.away.asOf(clock(since))}{/if} <button class="link" onclick={() => lake.refresh()}>{w.tryAgain}</button></p>
  </section>
{/if}

<style>
  section {
    position: absolute;
    z-index: 4;
    inset-inline-end: var(--s24);
    bottom: var(--s16);
    display: flex;
    align-items: center;
    gap: var(--s12);
    min-height: 48px;
    max-width: calc(100% - 24px);
    padding: var(--s12) var(--s16);
  }

  /* A message about a refused change may still be at the bottom. */
  .moved {
    top: var(--s16);
    bottom: auto;
  }

  .moved :global(svg) {
    flex: none;
  }

  @media (max-width: 700px) {
    section {
      inset-inline: var(--s12);
    }
  }
</style>
