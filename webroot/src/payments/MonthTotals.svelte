<script lang="ts">
  import type { PaymentSum, PaymentTotals } from '../api/payments'
  import { formatAmount, isIncome } from '../logic/payments'
  import { w } from '../words'
  import { month as monthName } from '../words/format'

  interface Props {
    totals: PaymentTotals
    /** The month whose payments are listed, or empty for all. */
    chosen: string
    linkTo: (month: string) => string
  }
  /** What came in and went out in each month and currency. */
  let { totals, chosen, linkTo }: Props = $props()

  const s = w.payments
</script>

{#snippet rows(month: string, sums: PaymentSum[])}
  <tbody class={{ chosen: !!month && month === chosen, all: !month }}>
    {#each sums as { currency, moneyIn, moneyOut }, i (currency)}
      <tr>
        {#if i === 0}<th scope="rowgroup" rowspan={sums.length}><a class="link" href={linkTo(month)} aria-current={month === chosen}>{month ? monthName(`${month}-01`) : s.allMonths}</a></th>{/if}
        <td class={{ income: isIncome(moneyIn) }}>{formatAmount(moneyIn, currency)}</td>
        <td>{formatAmount(moneyOut, currency)}</td>
      </tr>
    {/each}
  </tbody>
{/snippet}

<div class="scroller">
  <table class="small" data-testid="month-totals">
    <thead class="dim"><tr><th scope="col">{s.month}</th><th scope="col">{s.moneyIn}</th><th scope="col">{s.moneyOut}</th></tr></thead>
    {@render rows('', totals.currencies)}
    {#each totals.months as { month, currencies } (month)}{@render rows(month, currencies)}{/each}
  </table>
</div>
<p class="small dim">{#if totals.currencies.some(({ pending }) => pending)}{s.notAdded}{/if} {s.transfers}</p>

<style>
  .scroller {
    max-height: max(240px, 100dvh - 360px);
    margin: 0 calc(-1 * var(--s8)) var(--s8);
    overflow: auto;
    scroll-padding-top: var(--s40);
    scrollbar-width: thin;
  }

  thead {
    position: sticky;
    top: 0;
    background: var(--ground);
  }

  tbody {
    border-top: 1px solid var(--line);
  }

  .chosen {
    background: var(--press);
  }

  .all td {
    font-weight: 620;
  }

  th,
  td {
    padding: 6px var(--s8);
    vertical-align: top;
    white-space: nowrap;
  }

  tr + tr td {
    padding-top: 0;
  }

  td,
  th + th {
    font-variant-numeric: tabular-nums;
    text-align: end;
  }

  a {
    display: block;
    margin: -6px calc(-1 * var(--s8));
    padding: 6px var(--s8);
    outline-offset: -2px;
  }

  .income {
    color: var(--ok);
  }
</style>
