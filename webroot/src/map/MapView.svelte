<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { ApiError } from '../api/http'
  import { lake } from '../state/lake.svelte'
  import { streets } from '../state/streets.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import MapFrame from './MapFrame.svelte'
  import type { MapProps } from './props'

  /** The map of the signed-in app: with the lake's street maps, and reloaded when the data changes. */
  let { map = $bindable(), ...rest }: MapProps = $props()

  const onfailed = (status: number) => lake.report(new ApiError(status, w.map.failed), () => map?.reload())
  onDestroy(() => toasts.withdraw(w.map.failed))

  let shownVersion = untrack(() => lake.dataVersion)
  $effect(() => {
    if (map && lake.dataVersion !== shownVersion) map.reload()
    shownVersion = lake.dataVersion
  })
</script>

<MapFrame {...rest} bind:map streets={streets.all} loadStreets={() => streets.load()} online={lake.online} {onfailed} />
