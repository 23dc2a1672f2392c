<script lang="ts">
  import ArrowDownToLine from '@lucide/svelte/icons/arrow-down-to-line'
  import ArrowLeft from '@lucide/svelte/icons/arrow-left'
  import ArrowUpToLine from '@lucide/svelte/icons/arrow-up-to-line'
  import type { ConversationDetails, Position } from '../api/chats'
  import { conversationName, countsText, messageDay } from '../logic/chats'
  import { isoOf } from '../words/format'
  import { sourceName } from '../logic/sources'
  import ItemActions from '../parts/ItemActions.svelte'
  import { href } from '../state/router.svelte'
  import { w } from '../words'

  interface Props {
    conversation: ConversationDetails | undefined
    /** The ID of the other person, unless it is a group. */
    partner?: string | undefined
    /** The address of the list. */
    back: string
    /** The date of the first visible message. */
    date: string
    onjump: (position: Position) => void
  }
  /** The name of a conversation, and the controls that jump within it. */
  let { conversation, partner, back, date, onjump }: Props = $props()

  const MOST_ADDRESSES = 3
  let input = $state<HTMLInputElement>()
  let isEditing = $state(false)
  // The field follows the scrolling, but not while a date is being typed into it.
  $effect(() => {
    if (input && !isEditing) input.value = date
  })

  /** A year that is still being typed starts with zeros. */
  function onchange() {
    if (input && /^[1-9]\d{3}-/.test(input.value)) onjump({ date: input.value })
  }
</script>

<header>
  <a class="button plain icon tool" href={back} aria-label={w.chats.back} title={w.chats.back}><ArrowLeft size={20} strokeWidth={1.75} aria-hidden="true" /></a>
  {#if conversation}
    {const { addresses, first, last } = $derived(conversation)}
    {const name = $derived(conversationName(conversation))}
    <div class="name">
      <h1>{#if partner}<a class="link" href={href('people', partner)}><bdi>{name}</bdi></a>{:else}<bdi>{name}</bdi>{/if}</h1>
      <p class="dim small">{[sourceName(conversation.service), countsText(conversation), ...addresses.filter((address) => !name.includes(address)).slice(0, MOST_ADDRESSES)].join(' · ')}</p>
    </div>
    <div class="jump">
      <input
        class="input" type="date" min={isoOf(messageDay(first))} max={isoOf(messageDay(last))} aria-label={w.chats.toDate} title={w.chats.toDate} data-testid="chat-date"
        bind:this={input} {onchange} onfocus={() => (isEditing = true)} onblur={() => (isEditing = false)}
      />
      <button class="button plain icon tool" aria-label={w.chats.toFirst} title={w.chats.toFirst} onclick={() => onjump({ around: first.id })}><ArrowUpToLine size={20} strokeWidth={1.75} aria-hidden="true" /></button>
      <button class="button plain icon tool" aria-label={w.chats.toLast} title={w.chats.toLast} onclick={() => onjump({})}><ArrowDownToLine size={20} strokeWidth={1.75} aria-hidden="true" /></button>
      <ItemActions ids={[conversation.id]} title={name} iconsOnly isConversation contents={countsText(conversation)} ondone={() => location.replace(back)} />
    </div>
  {:else}
    <h1 class="visually-hidden">{w.pages.chats}</h1>
  {/if}
</header>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s4) var(--s8);
    padding: var(--s8) var(--s12);
    border-bottom: 1px solid var(--line);
  }

  .name {
    flex: 100 1 240px;
    min-width: 0;
  }

  h1 {
    font: 620 var(--t20);
  }

  h1,
  p {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .jump {
    display: flex;
    flex: 1 1 auto;
    gap: var(--s4);
  }

  input {
    flex: 1;
    width: auto;
    min-width: 0;
  }
</style>
