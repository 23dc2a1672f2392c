<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type * as api from '../api/chats'
  import { continues, conversationName, messageDay, needsSender, photoOfAttachment } from '../logic/chats'
  import { fullDay, isoOf } from '../words/format'
  import { partnerOf } from '../logic/people'
  import { formatRoute, parseRoute, type Route } from '../logic/url'
  import { listOf } from '../photos/lists.svelte'
  import { viewer } from '../photos/viewer.svelte'
  import { lake } from '../state/lake.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import Bubble from './Bubble.svelte'
  import ConversationHeader from './ConversationHeader.svelte'
  import { OwnNames } from './own-names.svelte'
  import { Scroller } from './scroller'
  import { MessageWindow } from './window.svelte'

  /** The messages of a conversation. In the URL, `message` is the selected one and `at` the first that is visible. */
  let { conversation, back }: { conversation: api.ConversationDetails; back: Route } = $props()

  /** Milliseconds after the last scrolling at which the URL follows. */
  const REST = 150
  const id = untrack(() => conversation.id)
  let list: HTMLElement
  let date = $state('')
  let restTimer: ReturnType<typeof setTimeout> | undefined
  const scroller = new Scroller(() => list)
  const shown = new MessageWindow(id, scroller)
  const messages = $derived(shown.page?.messages ?? [])
  const { message: selected, at } = $derived(router.route.options ?? {})
  const ownNames = new OwnNames()
  $effect(() => void ownNames.migrate(messages, conversation.service).catch((e: unknown) => lake.report(e)))

  /** The position in the URL that the view is at. Any other comes from a link or from the history. */
  let followed = ''
  $effect(() => {
    const [wanted, around] = [`${selected} ${at}`, at ?? selected]
    if (wanted !== followed) untrack(() => shown.open(around ? { around } : {}, at ? 'start' : 'center'))
    followed = wanted
  })

  let version = lake.dataVersion
  $effect(() => {
    if (lake.dataVersion !== version) untrack(shown.refresh)
    version = lake.dataVersion
  })

  onMount(() => {
    list.focus({ preventScroll: true })
    return () => {
      clearTimeout(restTimer)
      shown.close()
    }
  })

  function remember(message: string | undefined) {
    // The router learns of a link that was followed only a moment later.
    const now = parseRoute(location.hash)
    if (now.id !== id || now.photo) return
    const top = scroller.isAtEnd && !shown.page?.later && !message ? undefined : scroller.topId
    followed = `${message} ${top}`
    router.update({ options: { ...back.options, ...(message && { message }), ...(top && { at: top }) } })
  }

  let hasJumped = false
  function rest() {
    clearTimeout(restTimer)
    restTimer = setTimeout(() => {
      if (shown.isBusy) return
      const top = shown.top
      date = top ? isoOf(messageDay(top)) : ''
      if (hasJumped || scroller.hasMoved) remember(selected)
      hasJumped = false
    }, REST)
  }
  $effect(() => void (shown.isBusy || rest()))

  function onscroll() {
    shown.fill()
    rest()
  }

  function jump(position: api.Position) {
    hasJumped = true
    shown.open(position)
  }

  function view(file: string) {
    const photos = messages.flatMap((message) => message.attachments.flatMap((attachment) => photoOfAttachment(attachment) ?? []))
    viewer.open(listOf(photos), photos.findIndex((photo) => photo.id === file))
  }

  function onkeydown(e: KeyboardEvent) {
    if (e.altKey || e.shiftKey || (e.target as HTMLElement).closest('dialog, audio')) return
    if (e.key === 'Home') jump({ around: conversation.first.id })
    else if (e.key === 'End') jump({})
    else if (e.key === 'Escape') router.navigate(back)
    else return
    e.preventDefault()
  }
</script>

<ConversationHeader {conversation} partner={partnerOf(conversation, [conversation.first, conversation.last, ...messages])} back={formatRoute(back)} {date} onjump={jump} />
{#if shown.error}<p class="problem" role="alert">{shown.error} <button class="link" onclick={shown.refresh}>{w.tryAgain}</button></p>{/if}
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (a scrolling region must be reachable by keyboard) -->
<div class="messages" role="region" tabindex="0" aria-label={w.chats.messagesOf(conversationName(conversation))} aria-busy={shown.isBusy} bind:this={list} {onscroll} {onkeydown} data-testid="messages">
  {#if !shown.error}<p class="edge dim small">{shown.page?.earlier === false ? w.chats.start : w.entries.loading}</p>{/if}
  <ol>
    {#each messages as message, i (message.id)}
      {const before = $derived(messages[i - 1])}
      {const isContinued = $derived(continues(message, before))}
      <li class={{ continued: isContinued }} data-message={message.id}>
        {#if !before || messageDay(before) !== messageDay(message)}<h2 class="dim">{fullDay(messageDay(message))}</h2>{/if}
        <Bubble {message} service={conversation.service} isFromUser={ownNames.wrote(message, conversation.service)} showsSender={!isContinued && needsSender(message, conversation)} isSelected={message.id === selected} onselect={remember} onview={view} />
      </li>
    {/each}
  </ol>
  {#if shown.page?.later && !shown.error}<p class="edge dim small">{w.entries.loading}</p>{/if}
</div>

<style>
  .messages {
    position: relative;
    flex: 1;
    min-height: 0;
    padding: 0 var(--s16) var(--s16);
    overflow: hidden auto;
    outline-offset: -2px;
    overscroll-behavior: contain;
  }

  ol {
    max-width: 860px;
    margin: 0 auto;
  }

  li {
    padding-top: var(--s8);
  }

  .continued {
    padding-top: 2px;
  }

  h2,
  .edge {
    padding: var(--s8) 0 var(--s12);
    text-align: center;
  }

  h2 {
    font: 620 var(--t13);
  }

  .edge {
    padding: var(--s16) 0 0;
    overflow-anchor: none;
  }

  .problem {
    padding: var(--s8) var(--s16);
    border-bottom: 1px solid var(--line);
  }
</style>
