<script lang="ts">
  import type { Payment, PaymentTotals } from '../api/payments'
  import { formatAmount, groupByMonth, isIncome } from '../logic/payments'
  import { w } from '../words'
  import { dayOf, monthYear, shortDay } from '../words/format'

  interface Props {
    payments: Payment[]
    totals: PaymentTotals
    linkTo: (id: string) => string
  }
  /** Payments under their months, each month with its totals. */
  let { payments, totals, linkTo }: Props = $props()

  const s = w.payments
  const sums = $derived(new Map(totals.months.map(({ month, currencies }) => [month, currencies.filter(({ count }) => count)])))
</script>

{#each groupByMonth(payments) as [month, rows] (month)}
  <section>
    <header>
      <h2>{monthYear(dayOf(`${month}-01`))}</h2>
      {#if sums.get(month)?.length}
        <table class="small" data-testid="month-sums">
          <thead class="dim"><tr><th scope="col">{s.moneyIn}</th><th scope="col">{s.moneyOut}</th><th scope="col">{s.net}</th></tr></thead>
          <tbody>
            {#each sums.get(month) ?? [] as { currency, moneyIn, moneyOut, net } (currency)}
              <tr><td>{formatAmount(moneyIn, currency)}</td><td>{formatAmount(moneyOut, currency)}</td><td><b>{formatAmount(net, currency)}</b></td></tr>
            {/each}
          </tbody>
        </table>
      {/if}
    </header>
    <ul>
      {#each rows as { id, bookedOn, counterparty, purpose, amount, currency, status, account, originalAmount, originalCurrency, role } (id)}
        <li>
          <a href={linkTo(id)} aria-haspopup="dialog" data-testid="payment">
            <time class="dim num" datetime={bookedOn}>{shortDay(dayOf(bookedOn))}</time>
            <bdi class="cut">{counterparty || purpose || w.entries.untitled.payment}</bdi>
            <span class={['amount num', { income: isIncome(amount), pending: status === 'pending' }]}>{formatAmount(amount, currency)}</span>
            <bdi class="purpose cut small dim">{counterparty && purpose}</bdi>
            <span class="note cut small dim">
              {#if status === 'pending'}<span class="tag">{s.pending}</span>{/if}
              {#if role === 'transfer' || role === 'refund'}<span class="tag">{s.tags[role]}</span>{/if}
              <bdi>{[originalAmount && formatAmount(originalAmount, originalCurrency ?? ''), totals.accounts.length > 1 && account].filter(Boolean).join(' · ')}</bdi>
            </span>
          </a>
        </li>
      {/each}
    </ul>
  </section>
{/each}

<style>
  section + section {
    margin-top: var(--s24);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    justify-content: space-between;
    gap: 0 var(--s16);
    margin-bottom: var(--s4);
    padding-bottom: var(--s8);
    border-bottom: 1px solid var(--line);
  }

  h2 {
    font: 620 var(--t20);
  }

  table {
    width: min(100%, 360px);
  }

  th,
  td {
    width: 33%;
    padding: 0 0 0 var(--s8);
    font-variant-numeric: tabular-nums;
    text-align: end;
    overflow-wrap: anywhere;
  }

  a {
    display: grid;
    grid-template-columns: 4.25rem minmax(0, 1fr) fit-content(45%);
    align-items: baseline;
    gap: 0 var(--s12);
    margin: 0 calc(-1 * var(--s8));
    padding: 6px var(--s8);
    border-radius: var(--r);
  }

  a:hover {
    background: var(--press);
  }

  .cut {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .purpose {
    grid-column: 2;
  }

  .amount,
  .note {
    text-align: end;
    white-space: nowrap;
  }

  .amount {
    font-weight: 560;
  }

  .income {
    color: var(--ok);
  }

  .pending {
    color: var(--dim);
  }

  .tag {
    padding: 0 6px;
    border: 1px solid var(--edge);
    border-radius: 4px;
  }

  @media (max-width: 700px) {
    table {
      width: 100%;
    }

    a {
      grid-template-columns: 3.25rem minmax(0, 1fr) fit-content(45%);
      gap: 0 var(--s8);
    }

    time {
      font: var(--t13);
      white-space: nowrap;
    }
  }
</style>
