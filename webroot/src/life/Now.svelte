<script lang="ts">
  import type { Position } from '../api/devices'
  import { clock, isoOf } from '../words/format'
  import { ago, dayAt, stayAt } from '../logic/live'
  import { type Part, partsOf } from '../logic/story'
  import { devices } from '../state/devices.svelte'
  import { diary } from '../state/diary.svelte'
  import { lake } from '../state/lake.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  /** Where the person is, in one sentence that leads to today. */
  let { here }: { here: Position } = $props()
  let parts = $state.raw<Part[]>([])
  const day = $derived(dayAt(here))
  $effect(() => {
    void lake.dataVersion
    diary.day(day).then((found) => (parts = found ? partsOf(found) : []), (e: unknown) => lake.report(e))
  })

  const at = $derived(stayAt(parts, here))
  const town = $derived(here.town || w.atSea)
  const place = $derived(at?.stay.place.name ?? town)
  const hasComeToday = $derived(at && Date.parse(at.stay.start) === at.from)
</script>

<a href={href('day', isoOf(day))} data-testid="now"><b>{w.live.now}</b></a>
<span>{place.includes(town) ? place : `${place}, ${town}`}<span class="dim">, {at && hasComeToday ? w.live.since(clock(at.from, at.zone)) : ago(here.time, devices.now)}</span></span>
