<script lang="ts">
  import Search from '@lucide/svelte/icons/search'
  import X from '@lucide/svelte/icons/x'
  import { MediaQuery } from 'svelte/reactivity'
  import { listPayments, type PaymentFilter, type PaymentList } from '../api/payments'
  import { findMonthRange } from '../logic/payments'
  import { formatRoute } from '../logic/url'
  import { Loaded, refill } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import MonthTotals from '../payments/MonthTotals.svelte'
  import PaymentDialog from '../payments/PaymentDialog.svelte'
  import PaymentRows from '../payments/PaymentRows.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { dayOf, monthYear } from '../words/format'

  const TYPING_MILLIS = 300
  const s = w.payments
  const isWide = new MediaQuery('min-width: 901px')
  let field: HTMLInputElement | undefined = $state()
  let timer: ReturnType<typeof setTimeout> | undefined
  /** The accounts of the last response, so that their list stays while the next one loads. */
  let accounts = $state.raw<string[] | undefined>()

  const options = $derived(router.route.options ?? {})
  const q = $derived(options['q'] ?? '')
  const account = $derived(options['account'] ?? '')
  const range = $derived(findMonthRange(options['month']))
  const month = $derived(range?.from.slice(0, 7) ?? '')
  let typed = $derived(q)

  async function loadNext(filter: PaymentFilter, shown: PaymentList, signal: AbortSignal): Promise<PaymentList> {
    const page = await listPayments(filter, shown.next ?? undefined, signal)
    return { ...shown, payments: [...shown.payments, ...page.payments], next: page.next }
  }

  async function load(filter: PaymentFilter, signal: AbortSignal, shown: PaymentList | undefined): Promise<PaymentList> {
    const first = await listPayments(filter, undefined, signal)
    accounts = first.totals?.accounts
    return refill(first, (list) => !!list.next && list.payments.length < (shown?.payments.length ?? 0), (list) => loadNext(filter, list, signal))
  }

  /** The totals of all months stay while one of them is listed. */
  const all = new Loaded<PaymentList>({ key: () => JSON.stringify([q, account]), load: (signal, shown) => load({ q, account }, signal, shown) })
  const ofMonth = new Loaded<PaymentList>({
    key: () => JSON.stringify([q, account, month]),
    load: (signal, shown) => (range ? load({ q, account, ...range }, signal, shown) : Promise.resolve({ payments: [], next: null })),
  })
  const listed = $derived(month ? ofMonth : all)
  const list = $derived(listed.value)
  const addUp = (name: 'count' | 'pending') => list?.totals?.currencies.reduce((total, sum) => total + sum[name], 0) ?? 0

  const linkWith = (changes: Record<string, string>) => formatRoute({ page: 'payments', options: { ...options, ...changes } })
  const change = (changes: Record<string, string>) => router.update({ options: { ...options, ...changes } })

  function search(e?: SubmitEvent) {
    e?.preventDefault()
    clearTimeout(timer)
    change({ q: typed })
  }

  function oninput() {
    clearTimeout(timer)
    timer = setTimeout(search, TYPING_MILLIS)
  }

  function clearMonth() {
    change({ month: '' })
    if (isWide.current) field?.focus()
  }

  $effect(() => () => clearTimeout(timer))
</script>

<div class="page" data-idle={all.isSettled && listed.isSettled && typed === q}>
  <header>
    <h1>{w.pages.payments}</h1>
    <p class="dim num" role="status" data-testid="payment-count">{list?.payments.length ? s.count(addUp('count'), addUp('pending')) : ''}</p>
  </header>
  {#if list?.notice}<p class="dim" role="status" lang="en">{list.notice}</p>{/if}
  {#if accounts?.length === 0}
    <p class="lead dim">{s.none}</p>
    <p class="how">{s.howTo}</p>
    <p><a class="button primary" href={formatRoute({ page: 'add', options: { guide: 'bank' } })}>{s.import}</a></p>
  {:else}
    <div class="filters">
      <form class="field" role="search" onsubmit={search}>
        <Search size={18} strokeWidth={1.75} aria-hidden="true" />
        <input type="search" maxlength="200" placeholder={s.search} aria-label={s.search} bind:this={field} bind:value={typed} {oninput} data-testid="payment-search" />
      </form>
      {#if account || (accounts?.length ?? 0) > 1}
        <select class="input" aria-label={s.account} value={account} onchange={(e) => change({ account: e.currentTarget.value })} data-testid="payment-account">
          <option value="">{s.allAccounts}</option>
          {#each [...new Set([...(accounts ?? []), account])].filter(Boolean) as name (name)}<option value={name}>{name}</option>{/each}
        </select>
      {/if}
      {#if range}
        {const name = $derived(monthYear(dayOf(range.from)))}
        <button class="chip on" aria-label={w.search.removeFilter(name)} onclick={clearMonth}>{name}<X size={16} strokeWidth={1.75} aria-hidden="true" /></button>
      {/if}
    </div>
    <div class="columns">
      {#if all.value?.totals?.months.length}
        <details open={isWide.current}>
          <summary><h2>{s.totals}</h2></summary>
          <MonthTotals totals={all.value.totals} chosen={month} linkTo={(other) => linkWith({ month: other })} />
        </details>
      {/if}
      <div class="list">
        <LoadState of={listed} />
        {#if list?.totals && list.payments.length}
          <PaymentRows payments={list.payments} totals={list.totals} linkTo={(record) => linkWith({ record })} />
          {#if list.next}
            <div class="actions"><button class="button" aria-busy={listed.isExtending} onclick={() => listed.extend((shown, signal) => loadNext({ q, account, ...range }, shown, signal))}>{s.more}</button></div>
          {/if}
        {:else if list}
          <p class="dim">{s.noMatch} <a class="link" href="#/payments">{w.mail.clear}</a></p>
        {/if}
      </div>
    </div>
  {/if}
</div>
{#if options['record']}
  {#key options['record']}<PaymentDialog id={options['record']} onclose={() => change({ record: '' })} />{/key}
{/if}

<style>
  .page > * + * {
    margin-top: var(--s16);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s16);
  }

  .how {
    max-width: 60ch;
  }

  .filters {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
  }

  form {
    flex: 0 1 480px;
  }

  select {
    flex: 0 1 200px;
  }

  summary {
    padding-bottom: var(--s8);
    cursor: pointer;
  }

  h2 {
    display: inline;
  }

  @media (min-width: 901px) {
    .columns {
      grid-template-columns: minmax(0, 1fr) 368px;
      align-items: start;
      gap: var(--s40);
      margin-top: var(--s24);
    }

    details {
      position: sticky;
      top: 0;
      grid-area: 1 / 2;
    }

    .list {
      grid-area: 1 / 1;
    }
  }

  @media (max-width: 900px) {
    .columns {
      gap: var(--s8);
    }

    form,
    select {
      flex-grow: 1;
    }
  }
</style>
