<script lang="ts">
  import { listConnections } from '../api/connections'
  import Section from '../settings/Section.svelte'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'
  import ConnectionForm from './ConnectionForm.svelte'
  import ConnectionRow from './ConnectionRow.svelte'

  /** The accounts on mail, calendar and contacts servers. */
  const s = w.connections
  const polled = new Polled(listConnections)
  const presets = $derived(polled.latest?.presets ?? [])
  let isAdding = $state(false)
  let addButton: HTMLButtonElement

  $effect(() => polled.poll())

  function close() {
    isAdding = false
    addButton.focus()
    void polled.load()
  }
</script>

<Section title={s.title}>
  <div>
    {#each polled.latest?.connections ?? [] as connection (connection.id)}
      <ConnectionRow {connection} {presets} onchange={() => polled.load()} />
    {:else}
      <p class="dim">{s.about}</p>
    {/each}
    {#if polled.error}<p class="wrong">{polled.error}</p>{/if}
    <p><button class="link" bind:this={addButton} aria-expanded={isAdding} onclick={() => (isAdding = !isAdding)}>{s.add}</button></p>
    {#if isAdding}<ConnectionForm {presets} onclose={close} />{/if}
  </div>
</Section>

<style>
  div {
    display: grid;
    gap: var(--s16);
    padding-block: var(--s12);
    overflow-wrap: anywhere;
  }

  @media (min-width: 701px) {
    div {
      padding-inline: var(--s12);
    }
  }
</style>
