<script lang="ts">
  import { tick } from 'svelte'
  import * as api from '../api/chats'
  import ConversationBrowser from '../chats/ConversationBrowser.svelte'
  import ConversationHeader from '../chats/ConversationHeader.svelte'
  import { ConversationPages } from '../chats/conversations.svelte'
  import ConversationView from '../chats/ConversationView.svelte'
  import { formatRoute, type Route } from '../logic/url'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import { router } from '../state/router.svelte'

  const PAGE_SIZE = 50
  const id = $derived(router.route.id)
  /** `entry` is the ID of an entry or a search result, whose conversation is still to be found. */
  const { q = '', service = '', entry } = $derived(router.route.options ?? {})
  const filter = $derived({ q, service })
  const back = $derived<Route>({ page: 'chats', options: filter })
  const isOpen = $derived(!!(id ?? entry))
  const pages = new ConversationPages(() => filter, PAGE_SIZE)

  const opened = new Loaded<api.ConversationDetails | undefined>({
    key: () => id ?? entry ?? '',
    async load(signal) {
      if (id) return api.conversation(id, signal)
      const found = entry && (await api.locate(entry, signal))
      if (found && !signal.aborted) router.update({ id: found.conversation, options: { message: found.id } })
    },
  })

  /** Closing a conversation returns the focus to its row. */
  let list: HTMLElement
  let lastOpened = ''
  $effect(() => {
    const row = !id && list.querySelector<HTMLElement>(`[data-id="${CSS.escape(lastOpened)}"]`)
    if (row) void tick().then(() => row.focus())
    lastOpened = id ?? ''
  })
</script>

<div class={['chats', { open: isOpen }]} data-idle={pages.isSettled && opened.isSettled}>
  <div class="page list" bind:this={list}><div><ConversationBrowser {pages} {filter} /></div></div>
  {#if isOpen}
    <div class="conversation" data-testid="conversation">
      {#if opened.value}
        {#key opened.value.id}<ConversationView conversation={opened.value} {back} />{/key}
      {:else}
        <ConversationHeader conversation={undefined} back={formatRoute(back)} date="" onjump={() => {}} />
        <div class="state"><LoadState of={opened} /></div>
      {/if}
    </div>
  {/if}
</div>

<style>
  .chats {
    display: grid;
    grid-template: 100% / minmax(0, 1fr);
    height: 100%;
  }

  .list > div {
    max-width: 720px;
  }

  .conversation {
    display: flex;
    flex-direction: column;
  }

  .state {
    padding: 0 var(--margin);
  }

  @media (min-width: 1001px) {
    .open {
      grid-template-columns: 380px minmax(0, 1fr);
    }

    .open .list {
      border-inline-end: 1px solid var(--line);
    }
  }

  /* The hidden list keeps its scroll position. */
  @media (max-width: 1000px) {
    .open > * {
      grid-area: 1 / 1;
    }

    .open .list {
      visibility: hidden;
    }
  }
</style>
