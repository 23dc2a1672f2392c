<script lang="ts">
  import { addZone, listZones } from '../api/privacy-zones'
  import { places } from '../state/places.svelte'
  import { router } from '../state/router.svelte'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { sharingError } from './errors'
  import { zoneAt, zoneName } from './zones'

  /** Opens the privacy zone around a place, and adds it first if there is none. */
  let { place }: { place: { name: string; lon: number; lat: number } } = $props()
  const s = w.sharing.zones
  let busy = false

  async function hide() {
    if (busy) return
    busy = true
    try {
      const { name, lon, lat } = place
      const existing = zoneAt((await listZones()).filter((zone) => zone.enabled), [lon, lat])
      const zone = existing ?? (await addZone({ name: [...name].slice(0, 100).join(''), lon, lat }))
      toasts.info((existing ? s.covered : s.added)(zoneName(zone, places.all)))
      router.navigate({ page: 'zones', id: zone.id })
    } catch (e) {
      toasts.error(sharingError(e))
    }
    busy = false
  }
</script>

<button class="link" onclick={hide}>{s.fromPlace}</button>
