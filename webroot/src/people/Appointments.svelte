<script lang="ts">
  import type { Appointment } from '../api/mail'
  import { clock, dayOf, longDay, isoOf, today } from '../words/format'
  import { formatRoute } from '../logic/url'
  import { w } from '../words'

  /** Appointments, each of which opens its day. */
  let { appointments }: { appointments: Appointment[] } = $props()

  /** All-day and floating times are clock times, written as UTC. */
  function when({ time, allDay, floating }: Appointment): { day: string; text: string } | undefined {
    if (!time) return undefined
    const day = allDay || floating ? dayOf(time) : today(Date.parse(time))
    return { day: isoOf(day), text: allDay ? longDay(day) : `${longDay(day)}, ${clock(time, floating ? 'UTC' : undefined)}` }
  }
</script>

<ol class="rows">
  {#each appointments as appointment (appointment.id)}
    {@const at = when(appointment)}
    <li>
      <a href={at && formatRoute({ page: 'day', id: at.day, entry: appointment.id })} data-testid="appointment">
        <b dir="auto">{appointment.title || w.people.untitled}</b>
        <span class="dim small">{[at?.text ?? w.mail.noDate, appointment.repeats && w.people.repeats, appointment.cancelled && w.people.cancelled].filter(Boolean).join(' · ')}</span>
      </a>
    </li>
  {/each}
</ol>

<style>
  a {
    display: grid;
    margin: 0 calc(-1 * var(--s8));
    padding: var(--s8);
    border-radius: var(--r);
    overflow-wrap: anywhere;
  }

  a[href]:hover {
    background: var(--press);
  }
</style>
