<script lang="ts">
  import MapPin from '@lucide/svelte/icons/map-pin'
  import Phone from '@lucide/svelte/icons/phone'
  import PhoneMissed from '@lucide/svelte/icons/phone-missed'
  import { tick } from 'svelte'
  import type { Message } from '../api/chats'
  import { callText, messageClock, messageDay, previewOf, senderName, shortened, statusText } from '../logic/chats'
  import { count, isoOf } from '../words/format'
  import { linkEdit, ME, personId } from '../logic/people'
  import { formatRoute } from '../logic/url'
  import LinkedText from '../mail/LinkedText.svelte'
  import ItemActions from '../parts/ItemActions.svelte'
  import { correct } from '../state/corrections.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'
  import Attachment from './Attachment.svelte'

  interface Props {
    message: Message
    service: string
    isFromUser: boolean
    showsSender: boolean
    /** A selected message is highlighted, whole, and has its actions. */
    isSelected: boolean
    onselect: (id: string | undefined) => void
    onview: (id: string) => void
  }
  /** A message, a notice or a call. */
  let { message, service, isFromUser, showsSender, isSelected, onselect, onview }: Props = $props()

  let tools = $state<HTMLElement>()
  let isExpanded = $state(false)
  const text = $derived(isExpanded || isSelected ? message.text : shortened(message.text))
  const time = $derived(messageClock(message))
  const isCall = $derived(message.kind === 'call')
  const isNotice = $derived(message.system && !isCall)
  const isOwn = $derived(isFromUser && !isNotice)
  const senderId = $derived(personId(service, message.sender ?? ''))
  const isEmpty = $derived(!isCall && !text && !message.at && !message.locationDeleted && !message.status && !message.attachments.length)

  async function toggle() {
    onselect(isSelected ? undefined : message.id)
    await tick()
    tools?.scrollIntoView({ block: 'nearest' })
  }
</script>

<div class={['message', { own: isOwn, notice: isNotice }]}>
  <div class={['bubble', { selected: isSelected }]} aria-current={isSelected ? 'true' : undefined} data-testid="bubble">
    {#if isOwn}
      <span class="visually-hidden">{w.chats.you}:</span>
    {:else if showsSender}
      <p class="sender small"><a class="link" href={href('people', message.senderContact?.id ?? senderId)}><bdi>{senderName(message)}</bdi></a></p>
    {/if}
    {#if message.forwardedFrom}<p class="dim small">{w.chats.forwarded} <bdi>{message.forwardedFrom}</bdi></p>{/if}
    {#if message.attachments.length}<div class="attachments">{#each message.attachments as attachment, i (i)}<Attachment {attachment} {onview} />{/each}</div>{/if}
    {#if message.at}
      <p><a class="fact link" href={formatRoute({ page: 'map', view: { lon: message.at[0], lat: message.at[1], zoom: 15 }, pin: message.at })}><MapPin size={18} strokeWidth={1.75} aria-hidden="true" />{w.chats.location}</a></p>
    {:else if message.locationDeleted}
      <p class="dim small">{w.chats.locationDeleted}</p>
    {/if}
    <div class="body">
      {#if isCall}
        {const Icon = $derived(message.call === 'missed' ? PhoneMissed : Phone)}
        <p class="fact" style:width={text ? '100%' : undefined}><Icon size={18} strokeWidth={1.75} aria-hidden="true" />{callText(message)}</p>
      {/if}
      {#if text}<LinkedText {text} passage={isSelected ? router.route.quote : undefined} />{:else if isEmpty}<p class="dim">{w.chats.noText}</p>{/if}
      {#if text !== message.text}<button class="link" onclick={() => (isExpanded = true)}>{w.chats.showAll}</button>{/if}
      <button class="time dim small num" aria-label={w.chats.select(time)} aria-expanded={isSelected} onclick={toggle}>{[statusText(message), time].filter(Boolean).join(' · ')}</button>
    </div>
  </div>
  {#if message.reactions.length}
    <ul class="reactions small" aria-label={w.chats.reactions}>
      {#each message.reactions as { emoji, sender, count: n = 1 }, i (i)}<li>{emoji}{#if n > 1}<span class="num">{count(n)}</span>{/if}{#if sender}<bdi class="dim">{sender}</bdi>{/if}</li>{/each}
    </ul>
  {/if}
  {#if isSelected}
    {const { sender, direction } = $derived(message)}
    <div class="tools" bind:this={tools} data-testid="message-actions">
      <a class="button plain" href={href('day', isoOf(messageDay(message)))}>{w.search.openDay}</a>
      {#if sender && !direction && !isNotice}<button class="button plain" title={w.chats.isMeHint} onclick={() => correct([linkEdit(ME, senderId, !isOwn)], isOwn ? w.people.own.removed : w.people.own.added)}>{isOwn ? w.chats.isNotMe : w.chats.isMe}</button>{/if}
      <ItemActions ids={[message.id]} title={previewOf(message)} iconsOnly ondone={() => onselect(undefined)} />
    </div>
  {/if}
</div>

<style>
  .message {
    display: flex;
    flex-direction: column;
    align-items: start;
  }

  .bubble {
    position: relative;
    max-width: min(560px, 86%);
    padding: 6px var(--s12);
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--sheet);
    overflow-wrap: anywhere;
  }

  .own {
    align-items: end;
  }

  .own .bubble {
    border-color: transparent;
    background: var(--soft);
  }

  .notice {
    align-items: center;
  }

  .notice .bubble {
    border-color: transparent;
    background: none;
    color: var(--dim);
    font: var(--t13);
    text-align: center;
  }

  .selected {
    outline: 2px solid var(--accent);
  }

  .sender {
    font-weight: 620;
  }

  .fact,
  .attachments,
  .body,
  .reactions,
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s8);
  }

  .attachments {
    gap: var(--s4);
    margin: 6px 0 var(--s4);
  }

  .body {
    align-items: end;
  }

  .notice .body {
    align-items: center;
    justify-content: center;
  }

  .time {
    min-height: 24px;
    padding: 0;
    border: 0;
    background: none;
    cursor: pointer;
  }

  .message:not(.notice) .time {
    margin-inline-start: auto;
  }

  .time:hover {
    text-decoration: underline;
  }

  .reactions {
    gap: 2px var(--s4);
    max-width: min(560px, 86%);
    margin: 2px var(--s8);
  }

  .reactions li {
    display: flex;
    gap: var(--s4);
    padding: 0 6px;
    border-radius: 10px;
    background: var(--press);
    overflow-wrap: anywhere;
  }

  .tools {
    gap: 0;
    margin-top: var(--s4);
  }
</style>
