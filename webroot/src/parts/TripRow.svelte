<script lang="ts">
  import { shortDay, shortDayAndYear } from '../words/format'
  import type { Life, Trip } from '../logic/life'
  import { tripTitle } from '../logic/titles'
  import { w } from '../words'

  /** A trip in two lines: where to and when, and its nights in the colours of their towns. `isInYear`: whether its year stands above. */
  let { life, trip, isInYear = false }: { life: Life; trip: Trip; isInYear?: boolean } = $props()

  const NIGHT = 9
  const LONGEST = 150
  const total = $derived(trip.stops.reduce((sum, s) => sum + s.nights, 0))
  const px = $derived(Math.min(NIGHT, LONGEST / Math.max(1, total)))
</script>

<p><b>{tripTitle(life, trip)}</b><span class="dim num">{isInYear ? shortDay(trip.from) : shortDayAndYear(trip.from)}</span></p>
<p class="strip">
  {#each trip.stops as s, i (i)}<i style:width="{s.nights * px}px" style:background="var(--town{life.towns[s.town]?.hue ?? 0})"></i>{/each}
  <span class="dim">{w.nights(trip.nights)}</span>
</p>

<style>
  p {
    display: flex;
    justify-content: space-between;
    gap: var(--s8);
  }

  b {
    overflow-wrap: anywhere;
  }

  .num {
    flex: none;
  }

  .strip {
    justify-content: flex-start;
    align-items: center;
    gap: 1px;
  }

  .strip i {
    height: 8px;
    border-radius: 2px;
  }

  .strip span {
    margin-inline-start: var(--s8);
  }
</style>
