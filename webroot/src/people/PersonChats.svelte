<script lang="ts">
  import ConversationList from '../chats/ConversationList.svelte'
  import { ConversationPages } from '../chats/conversations.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import { w } from '../words'

  /** The conversations and calls with a person. */
  let { id }: { id: string } = $props()

  const pages = new ConversationPages(() => ({ person: id }), 5, true)
</script>

<section data-testid="person-chats">
  <h2>{w.chats.withPerson}</h2>
  <LoadState of={pages} />
  {#if pages.value}
    {const { conversations, total } = $derived(pages.value)}
    {#if total}<ConversationList {conversations} />{:else}<p class="dim">{w.chats.noneWithPerson}</p>{/if}
    {#if conversations.length < total}<p class="actions"><button class="button" aria-busy={pages.isExtending} onclick={pages.more}>{w.chats.more}</button></p>{/if}
  {/if}
</section>
