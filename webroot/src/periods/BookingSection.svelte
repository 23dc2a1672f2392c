<script lang="ts">
  import { type ListedBooking, listBookings } from '../api/spending'
  import { formatBookedTime, formatSum } from '../logic/spending'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import PaymentDialog from '../payments/PaymentDialog.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { hereOn, today } from '../words/format'

  interface Props {
    heading: string
    days: { from: string; to?: string }
    /** Chooses the bookings that are shown. */
    select?: (all: ListedBooking[]) => ListedBooking[]
  }
  /** The bookings of some days; nothing if there are none. */
  let { heading, days, select = (all) => all }: Props = $props()

  const hasBookings = $derived(!!lake.summary?.features['booking'])
  const loaded = new Loaded({
    key: () => JSON.stringify([days, hasBookings]),
    load: async (signal) => (hasBookings ? (await listBookings(days, hereOn(today()).zone, signal)).bookings : []),
  })
  const bookings = $derived(select(loaded.value ?? []))
  let opened = $state('')
</script>

{#if bookings.length || loaded.error}
  <section data-testid="period-bookings">
    <h2>{heading}</h2>
    <LoadState of={loaded} />
    <ul class="rows">
      {#each bookings as booking (booking.id)}
        <li>
          <button aria-haspopup="dialog" onclick={() => (opened = booking.id)} data-testid="booking">
            <bdi>{booking.status === 'cancelled' ? `${w.people.cancelled}: ` : ''}{booking.title}</bdi>
            <span class="num">{booking.price && booking.status !== 'cancelled' ? formatSum(booking.price) : ''}</span>
            <bdi class="dim small num">{[formatBookedTime(booking), booking.reference].filter(Boolean).join(' · ')}</bdi>
          </button>
        </li>
      {/each}
    </ul>
  </section>
{/if}
{#if opened}<PaymentDialog id={opened} onclose={() => (opened = '')} />{/if}

<style>
  section {
    margin: var(--s24) 0;
  }

  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 var(--s8);
    width: 100%;
    padding: 6px 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    text-align: start;
    cursor: pointer;
    overflow-wrap: anywhere;
  }

  button:hover {
    background: var(--press);
  }
</style>
