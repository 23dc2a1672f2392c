<script lang="ts">
  import { untrack } from 'svelte'
  import { countKind } from '../api/lake'
  import type { ImportId } from '../api/types'
  import { addParts, kindName, type KindRow, PARTS } from '../logic/kinds'
  import { kinds } from '../state/kinds.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import RemoveKindDialog from './RemoveKindDialog.svelte'

  interface Props {
    rows: KindRow[]
    /** What was left out or removed, and can be read from the files. */
    without?: string[]
    /** Only of this import; without it of all. */
    id?: ImportId
  }
  /** How much there is of each kind of data. Each can be removed without the rest. */
  let { rows, without = [], id }: Props = $props()
  /** The kind about which the dialog asks, or asked last. */
  let asked = $state('')
  let confirming = $state(false)
  let busy = $state('')
  /** The numbers of records in the kinds that have parts. */
  let records = $state.raw<Record<string, number>>({})

  const divisible = $derived(rows.filter((row) => row.name in PARTS))
  /** Changes only with these counts, and not with every point that a phone sends. */
  const version = $derived(JSON.stringify([divisible, without, id]))

  $effect(() => {
    void version
    const stop = new AbortController()
    Promise.all(untrack(() => divisible.map((row) => countKind(row.name, id, stop.signal)))).then(
      (found) => (records = Object.fromEntries(found.flatMap((one) => Object.entries(one.counts)))),
      (e: unknown) => stop.signal.aborted || lake.report(e),
    )
    return () => stop.abort()
  })

  function ask(name: string) {
    asked = name
    confirming = true
  }

  async function run(name: string, work: Promise<void>) {
    busy = name
    await work
    busy = ''
  }
</script>

<ul class="rows">
  {#each addParts(rows, records, without) as { name, text, isPart } (name)}
    {const isOut = $derived(without.includes(name))}
    <li class={{ part: isPart }}>
      <span>{kindName(name)} <span class="dim num">{isOut ? w.add.leftOutKind : text}</span></span>
      {#if isOut && id !== undefined}
        <button class="link" disabled={!!busy} aria-label="{w.add.readKind}: {kindName(name)}" onclick={() => run(name, kinds.readAgain(name, [id]))}>{w.add.readKind}</button>
      {:else}
        <button class="link" disabled={!!busy} aria-label="{w.add.removeKind}: {kindName(name)}" onclick={() => ask(name)} data-testid="remove-{name}">{busy === name ? w.add.removing : w.add.removeKind}</button>
      {/if}
    </li>
  {/each}
</ul>

{#if asked}
  <RemoveKindDialog bind:open={confirming} name={asked} {id} onconfirm={(attachments) => run(asked, kinds.remove(asked, id, attachments))} />
{/if}

<style>
  .part > span {
    padding-inline-start: var(--s16);
  }

  button {
    flex: none;
  }

  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s16);
    min-height: var(--control);
    padding-block: var(--s4);
  }
</style>
