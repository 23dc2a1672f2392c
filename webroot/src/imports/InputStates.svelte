<script lang="ts">
  import type { Ledger } from '../api/types'
  import { imports } from '../state/imports.svelte'
  import { w } from '../words'

  /** Which files and folders on the server can be deleted, and which the lake still needs. */
  let { inputs }: { inputs: NonNullable<Ledger['inputs']> } = $props()

  const NAMES = 3
  const POLL_MILLIS = 2000
  const states = $derived([...new Set(inputs.map(({ state }) => state))])
  const isCopying = $derived(states.includes('copying'))

  function describe(state: (typeof states)[number]): string {
    const paths = [...new Set(inputs.filter((input) => input.state === state).map(({ path }) => path))]
    const names = paths.slice(0, NAMES).join(', ')
    return w.importFindings.inputs[state](paths.length > NAMES ? w.add.andMore(names, paths.length - NAMES) : names, paths.length)
  }

  $effect(() => {
    if (!isCopying) return
    const timer = setInterval(() => void imports.load().catch(() => {}), POLL_MILLIS)
    return () => clearInterval(timer)
  })
</script>

<div aria-live="polite" data-testid="inputs">
  {#each states as state (state)}<p class={{ dim: state === 'kept' || state === 'folder' }}>{describe(state)}</p>{/each}
</div>

<style>
  div {
    margin-block: var(--s8) var(--s16);
    overflow-wrap: anywhere;
  }
</style>
