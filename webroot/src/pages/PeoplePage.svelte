<script lang="ts">
  import Search from '@lucide/svelte/icons/search'
  import * as api from '../api/mail'
  import { Loaded, refill } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import ContactList from '../people/ContactList.svelte'
  import PersonView from '../people/PersonView.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  type Contacts = Awaited<ReturnType<typeof api.people>>
  const PAGE_SIZE = 120
  const FREQUENT = 6
  const id = $derived(router.route.id)
  const query = $derived(router.route.options?.q ?? '')

  async function next(shown: Contacts, signal: AbortSignal): Promise<Contacts> {
    const page = await api.people(query, PAGE_SIZE, shown.people.length, signal)
    return { ...page, people: [...shown.people, ...page.people] }
  }
  const loaded = new Loaded<Contacts>({
    key: () => query,
    load: async (signal, shown) => refill(await api.people(query, PAGE_SIZE, 0, signal), (list) => list.people.length < Math.min(list.total, shown?.people.length ?? 0), (list) => next(list, signal)),
  })

  const correspondents = new Loaded<api.Correspondents>({ key: () => '', load: (signal) => api.correspondents(FREQUENT, signal), isPending: (found) => found.indexing })
  const frequent = $derived(query ? [] : (correspondents.value?.correspondents ?? []).map(({ name, address, emails }) => ({ id: address, name: name || address, addresses: name ? [address] : [], emails })))

  /** The previous result stays while the user types. */
  let contacts = $state.raw<Contacts | undefined>()
  $effect.pre(() => {
    if (loaded.isSettled) contacts = loaded.value
  })

  let scrollTop = 0
  const restore = (list: HTMLElement) => void (list.scrollTop = scrollTop)
</script>

{#snippet frequentList()}
  {#if frequent.length}<h2>{w.people.frequent}</h2><ContactList people={frequent} />{/if}
{/snippet}

{#if id}
  {#key id}<PersonView {id} />{/key}
{:else}
  <div class="page" data-idle={loaded.isSettled && correspondents.isSettled} onscroll={(e) => (scrollTop = e.currentTarget.scrollTop)} {@attach restore}>
    {#if loaded.value?.total === 0 && !query}
      <h1>{w.people.empty}</h1>
      <p class="lead dim">{w.people.emptyText}</p>
      <p class="actions"><a class="button primary" href="#/add">{w.bar.addData}</a></p>
      {@render frequentList()}
    {:else}
      <h1>{w.pages.people}</h1>
      <div class="find">
        <label class="field">
          <Search size={18} strokeWidth={1.75} aria-hidden="true" />
          <input type="search" placeholder={w.people.search} aria-label={w.people.search} value={query} autocomplete="off" oninput={(e) => router.update({ options: { q: e.currentTarget.value } })} data-testid="people-search" />
        </label>
        <p class="dim" role="status">{contacts ? (contacts.total ? w.people.contacts(contacts.total) : w.people.noMatch) : ''}</p>
      </div>
      {@render frequentList()}
      {#if contacts}
        {#if frequent.length}<h2>{w.people.all}</h2>{/if}
        <ContactList people={contacts.people} />
        {#if contacts.people.length < contacts.total}<p class="actions"><button class="button" aria-busy={loaded.isExtending} onclick={() => loaded.extend(next)}>{w.people.more}</button></p>{/if}
      {:else}
        <LoadState of={loaded} />
      {/if}
    {/if}
  </div>
{/if}

<style>
  .lead {
    max-width: 640px;
    margin: var(--s16) 0;
  }

  h2 {
    margin: var(--s24) 0 var(--s8);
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
