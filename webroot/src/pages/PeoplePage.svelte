<script lang="ts">
  import Search from '@lucide/svelte/icons/search'
  import UserRound from '@lucide/svelte/icons/user-round'
  import * as api from '../api/people'
  import { ME } from '../logic/people'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import Choice from '../parts/Choice.svelte'
  import { PeoplePages } from '../people/people.svelte'
  import PeopleList from '../people/PeopleList.svelte'
  import PersonView from '../people/PersonView.svelte'
  import { lake } from '../state/lake.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'

  const PAGE_SIZE = 120
  const ORDERS = ['name', 'recent', 'frequent'] as const
  const id = $derived(router.route.id)
  const { q = '', sort = '' } = $derived(router.route.options ?? {})
  const order = $derived(ORDERS.find((known) => known === sort) ?? 'name')
  const pages = new PeoplePages(() => [q, order], PAGE_SIZE)
  const list = $derived(pages.latest)
  const isIndexing = $derived(!!list?.indexing)
  const me = new Loaded({ key: () => String(isIndexing), load: (signal) => api.aliases(ME, signal) })
  const lacksOwnAddress = $derived(!!lake.summary?.features['message'] && !isIndexing && me.value?.aliases.every(({ type }) => type !== 'email'))

  let scrollTop = 0
  const restore = (page: HTMLElement) => void (page.scrollTop = scrollTop)
</script>

{#snippet you()}
  <a class="button" href={href('people', ME)} title={w.people.own.title} data-testid="people-you"><UserRound size={18} strokeWidth={1.75} aria-hidden="true" />{w.chats.you}</a>
{/snippet}

{#snippet addressHint()}
  {#if lacksOwnAddress}<p class="hint">{w.people.own.noAddress} <a class="link" href={href('people', ME)}>{w.people.own.addAddress}</a></p>{/if}
{/snippet}

{#if id}
  {#key id}<PersonView {id} back={{ page: 'people', options: { q, sort } }} />{/key}
{:else}
  <div class="page" data-idle={pages.isSettled && me.isSettled} onscroll={(e) => (scrollTop = e.currentTarget.scrollTop)} {@attach restore}>
    {#if pages.value?.total === 0 && !q && !isIndexing}
      <h1>{w.people.empty}</h1>
      <p class="lead dim">{w.people.emptyText}</p>
      {@render addressHint()}
      <p class="actions"><a class="button primary" href="#/add">{w.bar.addData}</a>{#if !lake.isEmpty}{@render you()}{/if}</p>
    {:else}
      <div class="title"><h1>{w.pages.people}</h1>{@render you()}</div>
      <div class="find">
        <label class="field">
          <Search size={18} strokeWidth={1.75} aria-hidden="true" />
          <input type="search" placeholder={w.people.search} aria-label={w.people.search} value={q} maxlength="200" autocomplete="off" oninput={(e) => router.update({ options: { q: e.currentTarget.value, sort } })} data-testid="people-search" />
        </label>
        <Choice label={w.search.sort} options={ORDERS.map((value) => [value, w.people.orders[value]] as const)} value={order} onchoose={(value) => router.update({ options: { q, sort: value } })} />
        <p class="dim" role="status">{#if isIndexing}{w.people.indexing}{:else if list}{list.total ? w.people.total(list.total) : w.people.noMatch}{/if}</p>
      </div>
      {@render addressHint()}
      {#if list}
        <PeopleList people={list.people} />
        {#if list.people.length < list.total}<p class="actions"><button class="button" aria-busy={pages.isExtending} onclick={pages.more}>{w.people.more}</button></p>{/if}
      {:else}
        <LoadState of={pages} />
      {/if}
    {/if}
  </div>
{/if}

<style>
  .lead,
  .hint {
    max-width: 640px;
    margin: var(--s16) 0;
  }

  .title {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }

  .find {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s8) var(--s16);
    margin: var(--s16) 0;
  }

  .field {
    width: min(400px, 100%);
  }
</style>
