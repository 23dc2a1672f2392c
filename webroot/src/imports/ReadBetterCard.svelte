<script lang="ts">
  import WandSparkles from '@lucide/svelte/icons/wand-sparkles'
  import * as api from '../api/lake'
  import type { Rereadable } from '../api/types'
  import { fileName } from '../words/format'
  import { imports } from '../state/imports.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** Offers to read files again that this version of the lake understands better. */
  const NAMES = 5
  let found = $state.raw<Rereadable['imports']>([])
  let starting = $state(false)
  /** Without those that are being read again now. */
  const open = $derived(found.filter((f) => !imports.running.some((entry) => entry.ledger?.replaces === f.id)))
  const ready = $derived(open.filter((f) => f.available))
  const missing = $derived([...new Set(open.flatMap((f) => f.missing.map(fileName)))])
  const files = $derived(ready.reduce((sum, f) => sum + f.paths.length, 0))

  $effect(() => {
    void lake.dataVersion
    api.rereadable().then((r) => (found = r.imports), (e: unknown) => lake.report(e))
  })

  async function readAgain() {
    starting = true
    try {
      for (const f of ready) await imports.readAgain(f.id)
    } catch (e) {
      lake.report(e, () => void readAgain())
    } finally {
      starting = false
    }
  }
</script>

{#if files || missing.length}
  <section class="card" data-testid="read-better">
    <WandSparkles size={20} strokeWidth={1.75} aria-hidden="true" />
    <div>
      <b>{files ? w.add.better(files) : w.add.couldBeBetter(open.flatMap((f) => f.paths).length)}</b>
      {#if files}<p class="dim">{w.add.betterText}</p>{/if}
      {#if missing.length}<p class="dim">{w.add.missing(missing.slice(0, NAMES), Math.max(0, missing.length - NAMES))}</p>{/if}
    </div>
    {#if files}<button class="button" onclick={readAgain} disabled={starting}>{starting ? w.add.starting : w.add.readAgain}</button>{/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    align-items: center;
    gap: var(--s16);
    margin-top: var(--s16);
    padding: var(--s16) var(--s24);
    overflow-wrap: anywhere;
  }

  section > :global(svg) {
    flex: none;
  }

  div {
    flex: 1;
  }

  @media (max-width: 700px) {
    section {
      flex-wrap: wrap;
      padding: var(--s16);
    }

    div {
      flex-basis: 70%;
    }
  }
</style>
