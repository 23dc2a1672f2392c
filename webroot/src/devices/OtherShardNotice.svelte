<script lang="ts">
  import Info from '@lucide/svelte/icons/info'
  import type { LiveDevice } from '../api/devices'
  import { devices } from '../state/devices.svelte'
  import { w } from '../words'
  import Trouble from './Trouble.svelte'

  /** Says that a device uses the address of another shard, and what to change in its app. */
  let { shard }: { shard: NonNullable<LiveDevice['otherShard']> } = $props()
  const s = w.shards.devices
  const home = $derived(devices.address?.url ?? location.origin)
</script>

<div data-testid="other-shard">
  {#if shard.protocol === 'mqtt'}
    <Trouble>{s.mqtt(shard.name, new URL(home).hostname)} {s.sameKey}</Trouble>
  {:else if shard.url === null}
    <Trouble>{s.removed(shard.name)} {s.change(home)} {s.sameKey}</Trouble>
  {:else}
    <p class="note"><Info size={20} strokeWidth={1.75} aria-hidden="true" /><span>{s.forwarded(shard.name, shard.url)} {s.change(home)} {s.sameKey}</span></p>
  {/if}
</div>

<style>
  div {
    overflow-wrap: anywhere;
  }
</style>
