<script lang="ts">
  import type { Answer, RecordRow } from '../api/answers'
  import { w } from '../words'
  import { clock, dayOf, shortDay, shortDayAndYear, spanText } from '../words/format'
  import { townName } from '../words/towns'
  import { formatAmount, formatDistance, formatRowPrice } from './amounts'
  import { linkRecord } from './links'
  import { isVenue, nameRecord } from './names'

  /** A stay, move, workout or other record, with its local time. */
  let { answer, row }: { answer: Answer; row: RecordRow } = $props()

  const query = $derived(answer.interpretation)
  const isOfOnePlace = $derived(query.subject === 'visits' && isVenue(query))
  const name = $derived(isOfOnePlace ? '' : nameRecord(query, row.name) || (row.sport && w.entries.untitled.workout))
  const milliseconds = $derived(Date.parse(row.end) - Date.parse(row.start))
  /** A birthday, a home, an appointment of whole days and many payments have no time of day, and photos do not tell how long a stay was. */
  const hasClock = $derived.by(() => {
    const isWholeDays = milliseconds > 0 && [row.start, row.end].every((instant) => new Date(instant).toLocaleTimeString('sv', { timeZone: row.zone }) === '00:00:00')
    return !row.from_photos && !['birthdays', 'homes', 'spending', 'purchases'].includes(query.subject) && !(isWholeDays && ['events', 'encounters'].includes(query.subject))
  })
  const time = $derived.by(() => {
    const day = shortDayAndYear(dayOf(row.date))
    if (hasClock) return query.operation === 'at' ? `${formatTime(row.start)} – ${formatTime(row.end)}` : `${day}, ${clock(row.start, row.zone)}`
    const last = findLocalDate(Date.parse(row.end) - 1)
    return last > row.date && query.subject !== 'birthdays' ? `${day} – ${shortDayAndYear(dayOf(last))}` : day
  })
  const details = $derived.by(() => {
    const isDistance = answer.unit === 'm' && query.measure !== 'elevation'
    const amount = formatRowPrice(row) || (row.value !== undefined && !isDistance ? formatAmount(answer, row.value) : hasClock && milliseconds && spanText(milliseconds))
    const town = name && row.town && query.subject !== 'birthdays' && !row.name.includes(row.town) && townName(row.town)
    return [town, amount, row.distance_m && formatDistance(row.distance_m), row.from_photos && w.life.fromPhotos].filter(Boolean).join(' · ')
  })

  function findLocalDate(instant: string | number): string {
    return new Date(instant).toLocaleDateString('sv', { timeZone: row.zone })
  }

  /** Adds the date unless the record began on it and it is the one day that was asked about. */
  function formatTime(instant: string): string {
    const date = findLocalDate(instant)
    return ([query.from, query.to, row.date].every((other) => other === date) ? '' : `${shortDay(dayOf(date))}, `) + clock(instant, row.zone)
  }
</script>

<a class="num" href={linkRecord(query, query.operation === 'at' && query.from && row.date < query.from ? { date: query.from } : row)}>
  {#if name}<b><bdi>{name}</bdi></b> <span class="dim small">{time}</span>{:else}<span>{time}</span>{/if}
  <span class={['dim', { below: name }]}>{details}</span>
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
