<script lang="ts">
  import type { Split } from '../api/vitals'
  import { count, decimal } from '../words/format'
  import { w } from '../words'
  import { paceName, paceText, stopwatch, unitLength, unitName } from './pace'

  /** Each kilometre or mile. A longer bar is a faster split. */
  let { splits, sport }: { splits: Split[]; sport: string } = $props()

  const speedOf = (split: Split) => (split.seconds ? split.meters / split.seconds : 0)
  const fastest = $derived(Math.max(...splits.map(speedOf)))
  const hasRates = $derived(splits.some((split) => split.averageHeartRate))
</script>

<table class="facts num" data-testid="splits">
  <caption><h2>{w.vitals.workout.splits}</h2></caption>
  <thead class="small dim">
    <tr><th scope="col">{unitName()}</th><th scope="col">{w.vitals.workout.time}</th><th scope="col">{paceName(sport)}</th>{#if hasRates}<th scope="col" class="end">{w.vitals.bpm}</th>{/if}</tr>
  </thead>
  <tbody>
    {#each splits as split, i (i)}
      <tr>
        <th scope="row">{decimal(i + split.meters / unitLength(), 2)}</th>
        <td>{stopwatch(split.seconds)}</td>
        <td class="pace"><div><span>{split.seconds ? paceText(sport, speedOf(split)) : ''}</span><i style:width="{(100 * speedOf(split)) / fastest}%"></i></div></td>
        {#if hasRates}<td>{split.averageHeartRate ? count(split.averageHeartRate) : ''}</td>{/if}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  caption {
    text-align: start;
  }

  tr > :not(:last-child) {
    padding-inline-end: var(--s12);
  }

  .end {
    text-align: end;
  }

  .pace {
    width: 50%;
  }

  div {
    display: grid;
    grid-template-columns: 5.5em minmax(0, 1fr);
    align-items: center;
    text-align: start;
  }

  i {
    height: 12px;
    border-radius: 2px;
    background: var(--town0);
  }
</style>
