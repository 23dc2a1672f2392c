<script lang="ts">
  import { listSelections, type Selection, stopAction } from '../api/selections'
  import { kindTitle } from '../logic/search-rows'
  import Section from '../settings/Section.svelte'
  import { lake } from '../state/lake.svelte'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'
  import { dateTime } from '../words/format'
  import { describeProgress, runAction } from './actions'
  import SelectionDialog from './SelectionDialog.svelte'

  /** The selections that are running, unfinished or hidden. */
  const list = new Polled(listSelections, 1000)
  const items = $derived(list.latest?.filter(({ status, hidden }) => status !== 'done' || hidden) ?? [])
  const isRunning = $derived(items.some(({ status }) => status === 'running'))
  let deleting = $state.raw<{ selection: Selection }>()

  $effect(() => {
    void lake.dataVersion
    return isRunning ? list.poll() : void list.load()
  })

  const restore = (id: string) => runAction(id, 'restore', undefined, () => void list.load())
  const stop = (id: string) => stopAction(id).then(() => list.load(), (e: unknown) => lake.report(e))
</script>

{#if items.length}
  <Section title={w.selection.listTitle} {items}>
    {#snippet row(selection)}
      {const text = $derived([selection.name, describeProgress(selection)].filter(Boolean).join(' · '))}
      <span data-testid="used-selection">{text} <span class="dim">{Object.keys(selection.kinds).map(kindTitle).join(', ')} · {dateTime(selection.updated)}</span></span>
      <span class="links">
        {#if selection.status === 'running'}
          <button class="link" aria-label="{w.selection.stop}: {text}" onclick={() => stop(selection.id)}>{w.selection.stop}</button>
        {:else}
          {#if selection.hidden}<button class="link" aria-label="{w.items.restore}: {text}" onclick={() => restore(selection.id)} data-testid="restore-selection">{w.items.restore}</button>{/if}
          <button class="link" aria-label="{w.items.delete} {text}" onclick={() => (deleting = { selection })}>{w.items.delete}</button>
        {/if}
      </span>
    {/snippet}
  </Section>
{/if}
{#if deleting}<SelectionDialog source={deleting} onclose={() => (deleting = undefined)} />{/if}

<style>
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4) var(--s16);
    justify-content: end;
  }
</style>
