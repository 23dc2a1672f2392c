<script lang="ts">
  import { addUpSpending, type SpendingFilter } from '../api/spending'
  import { formatSum, namePlace } from '../logic/spending'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import PaymentDialog from '../payments/PaymentDialog.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { dayOf, hereOn, shortDay, shortDayAndYear, today } from '../words/format'

  /** What was spent on a trip, at a place or in a year; nothing without payments. A year has only its total. */
  let { filter }: { filter: SpendingFilter } = $props()

  const FIRST_ROWS = 5
  const MORE_ROWS = 50
  const MAX_ROWS = 1000
  const s = w.payments.spending
  const hasList = $derived(!!filter.trip || !!filter.place)
  const hasPayments = $derived(!!lake.summary?.features['payment'])
  const load = (rows: number, signal: AbortSignal) => addUpSpending(filter, Math.min(rows, MAX_ROWS), hereOn(today()).zone, signal)
  const loaded: Loaded<Awaited<ReturnType<typeof load>> | undefined> = new Loaded({
    key: () => JSON.stringify([filter, hasPayments]),
    load: async (signal, shown) => (hasPayments ? load(hasList ? Math.max(FIRST_ROWS, shown?.expenses.length ?? 0) : 0, signal) : undefined),
  })
  const spending = $derived(loaded.value)
  const withoutPlace = $derived(filter.trip ? (spending?.withoutPlace ?? 0) : 0)
  let opened = $state('')
</script>

{#if spending?.count || withoutPlace || loaded.error}
  <section data-testid="period-spending">
    <h2>{filter.place ? w.pages.payments : s.title}</h2>
    <LoadState of={loaded} />
    {#if spending}
      {#if spending.count}<p class="lead num"><b>{spending.amounts.map(formatSum).join(' + ')}</b></p>{/if}
      <p class="dim small">
        {#if spending.count}{s.count(spending.count)}{/if}
        {#if withoutPlace}{s.withoutPlace(withoutPlace)}{/if}
        {#if !hasList}<a class="link" href="#/payments">{s.all}</a>{/if}
      </p>
      {#if hasList}
        <ul class="rows">
          {#each spending.expenses as expense (expense.id)}
            <li>
              <button aria-haspopup="dialog" onclick={() => (opened = expense.id)} data-testid="expense">
                <bdi>{expense.counterparty || w.entries.untitled.payment}</bdi>
                <span class="num">{formatSum(expense)}</span>
                <bdi class="dim small">{filter.place ? shortDayAndYear(dayOf(expense.date)) : [shortDay(dayOf(expense.date)), expense.place && namePlace(expense.place)].filter(Boolean).join(' · ')}</bdi>
                <span class="dim small num">{expense.original ? formatSum(expense.original) : ''}</span>
              </button>
            </li>
          {/each}
        </ul>
        {#if spending.expenses.length < Math.min(spending.count, MAX_ROWS)}
          <button class="link" aria-busy={loaded.isExtending} onclick={() => loaded.extend((shown, signal) => load((shown?.expenses.length ?? 0) + MORE_ROWS, signal))}>{w.payments.more}</button>
        {/if}
      {/if}
    {/if}
  </section>
{/if}
{#if opened}<PaymentDialog id={opened} onclose={() => (opened = '')} />{/if}

<style>
  section {
    margin: var(--s24) 0;
  }

  p {
    margin: var(--s4) 0;
  }

  li button {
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
  }

  li button:hover {
    background: var(--press);
  }

  li span {
    text-align: end;
  }

  bdi {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
