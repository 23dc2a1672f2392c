<script lang="ts">
  import type { Cluster } from '../api/cluster'
  import { bytes, duration } from '../words/format'
  import { w } from '../words'
  import HostTable from './HostTable.svelte'

  /** The hosts, quorum, slots and archive of a cluster. */
  let { status }: { status: Cluster } = $props()
  const s = w.settings.cluster
  const databases = $derived(status.nodes.filter((node) => node.role !== 'none').length)
</script>

<div class="sections">
  <section>
    <h2>{s.hosts}</h2>
    <HostTable nodes={status.nodes} />
  </section>
  <section>
    <h2>{s.quorum}</h2>
    <table class="facts" data-testid="quorum">
      <tbody>
        <tr><th scope="row">{s.copies}</th><td>{status.primary ? s.outOf(status.quorum.copies, databases, status.quorum.required) : s.unknown}</td></tr>
        <tr><th scope="row">{s.votes}</th><td>{s.outOf(status.etcd.up, status.etcd.members, Math.floor(status.etcd.members / 2) + 1)}</td></tr>
      </tbody>
    </table>
  </section>
  <section>
    <h2>{s.slots}</h2>
    {#if status.slots.length}
      <table class="facts" data-testid="slots">
        <tbody>
          {#each status.slots as slot (slot.name)}
            <tr><th scope="row">{slot.name}</th><td>{s.slot(slot.active, bytes(slot.retained_bytes))}</td></tr>
          {/each}
        </tbody>
      </table>
    {:else}<p class="dim">{status.primary ? s.noSlots : s.unknown}</p>{/if}
  </section>
  <section>
    <h2>{s.archive}</h2>
    {#if status.archive}
      <table class="facts" data-testid="archive">
        <tbody>
          <tr><th scope="row">{s.archived}</th><td>{status.archive.age_seconds === null ? s.never : s.ago(duration(status.archive.age_seconds))}</td></tr>
          <tr><th scope="row">{s.waiting}</th><td>{s.segments(status.archive.waiting)}</td></tr>
        </tbody>
      </table>
    {:else}<p class="dim">{status.primary ? s.archiveOff : s.unknown}</p>{/if}
  </section>
</div>

<style>
  p {
    padding: var(--s12) 0;
  }
</style>
