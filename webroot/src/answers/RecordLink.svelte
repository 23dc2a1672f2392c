<script lang="ts">
  import type { Answer, RecordRow } from '../api/answers'
  import { w } from '../words'
  import { clock, dayOf, shortDay, shortDayAndYear, spanText } from '../words/format'
  import { linkRecord } from './links'
  import { formatAmount, formatDistance, isVenue, nameRecord } from './wording'

  /** A stay, move, workout or other record, with its local time. */
  let { answer, row }: { answer: Answer; row: RecordRow } = $props()

  const query = $derived(answer.interpretation)
  const isOfOnePlace = $derived(query.subject === 'visits' && isVenue(query))
  const name = $derived(isOfOnePlace ? '' : nameRecord(query, row.name) || (row.sport && w.entries.untitled.workout))
  const time = $derived(query.operation === 'at' ? `${formatTime(row.start)} – ${formatTime(row.end)}` : `${shortDayAndYear(dayOf(row.date))}, ${clock(row.start, row.zone)}`)
  const details = $derived.by(() => {
    const milliseconds = Date.parse(row.end) - Date.parse(row.start)
    const amount = row.value !== undefined && answer.unit !== 'm' ? formatAmount(answer, row.value) : milliseconds && spanText(milliseconds)
    return [name && row.town && !name.includes(row.town) && row.town, amount, row.distance_m && formatDistance(row.distance_m)].filter(Boolean).join(' · ')
  })

  /** Adds the date unless the record began on it and it is the one day that was asked about. */
  function formatTime(instant: string): string {
    const date = new Date(instant).toLocaleDateString('sv', { timeZone: row.zone })
    return ([query.from, query.to, row.date].every((other) => other === date) ? '' : `${shortDay(dayOf(date))}, `) + clock(instant, row.zone)
  }
</script>

<a class="num" href={linkRecord(query, query.operation === 'at' && query.from && row.date < query.from ? { date: query.from } : row)}>
  {#if name}<b><bdi>{name}</bdi></b> <span class="dim small">{time}</span>{:else}<span>{time}</span>{/if}
  <span class="dim" class:below={name}>{details}</span>
</a>

<style>
  a {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: baseline;
    gap: 0 var(--s8);
    padding: var(--s8) 0;
  }

  a:hover {
    background: var(--press);
  }

  .below {
    grid-column: span 2;
  }
</style>
