<script lang="ts">
  import type { PaymentAmount } from '../api/payments'
  import { formatAmount } from '../logic/payments'
  import { w } from '../words'
  import { dayOf, longDay } from '../words/format'

  /** The account, booking day and method from the attributes of a payment. */
  let { payment, attributes = {} }: { payment: PaymentAmount; attributes: Record<string, unknown> | undefined } = $props()

  const s = w.payments
  const read = (name: string): string => (typeof attributes[name] === 'string' ? attributes[name] : '')
  const bookedOn = $derived(payment.status === 'booked' ? dayOf(read('bookedOn')) : NaN)
  const facts = $derived([
    [s.original, formatAmount(read('originalAmount'), read('originalCurrency'))],
    [s.bookedOn, Number.isNaN(bookedOn) ? '' : longDay(bookedOn)],
    [s.account, read('account')],
    [s.method, s.methods[read('method')]],
  ].filter(([, value]) => value))
</script>

<table class="facts"><tbody>
  {#each facts as [name, value] (name)}<tr><th>{name}</th><td><bdi>{value}</bdi></td></tr>{/each}
</tbody></table>

<style>
  td {
    overflow-wrap: anywhere;
  }
</style>
