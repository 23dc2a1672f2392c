<script lang="ts">
  import { command } from '../api/command'
  import type { Address } from '../api/devices'
  import Trouble from '../devices/Trouble.svelte'
  import Rich from '../parts/Rich.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** Warns if links do not work from everywhere. */
  let { reach }: { reach: Address['reach'] | undefined } = $props()
  const s = w.sharing.reach
</script>

{#if reach === 'machine'}<Trouble><Rich text={s.machine(!!lake.session?.open, command('up'))} /></Trouble>
{:else if reach === 'network'}<Trouble><Rich text={s.network} /></Trouble>{/if}
