<script lang="ts">
  import { photoClusters, type PhotoFilter } from '../api/photos'
  import { galleryHref, type Marker, visibleBounds } from '../logic/photos'
  import type { View } from '../logic/url'
  import { Loaded } from './loaded.svelte'
  import Markers from './Markers.svelte'
  import { viewer } from './viewer.svelte'

  /** The photos that pass a filter, on a map. They are loaded for the visible area when the map comes to rest. */
  let { filter, view }: { filter: PhotoFilter; view: View } = $props()

  const REST_DELAY = 150
  /** A marker with more photos opens the gallery instead of the viewer. */
  const FEW = 30
  let width = $state(0)
  let height = $state(0)
  let area = $state.raw<{ bbox: string; zoom: number } | undefined>()

  $effect(() => {
    if (!width) return
    const next = { bbox: visibleBounds(view, width, height).map((degrees) => degrees.toFixed(5)).join(','), zoom: Math.max(0, Math.round(view.zoom)) }
    const timer = setTimeout(() => (area = next), REST_DELAY)
    return () => clearTimeout(timer)
  })
  const clusters = new Loaded(() => area && { ...filter, ...area }, ({ zoom, ...wanted }, signal) => photoClusters(wanted, zoom, signal), true)

  function open({ bbox, count, photo }: Marker) {
    const here = { ...filter, bbox: bbox.map((degrees) => degrees.toFixed(7)).join(',') }
    if (count > FEW) location.hash = galleryHref(here)
    else viewer.openIn(here, photo)
  }
</script>

<Markers clusters={clusters.value ?? []} {view} onopen={open} bind:width bind:height />
