<script lang="ts">
  import type { Conversation, ConversationDetails } from '../api/chats'
  import { conversationName, countsText, messageDay, needsSender, previewOf, senderName } from '../logic/chats'
  import { shortDayAndYear } from '../words/format'
  import { moveBetweenRows } from '../logic/keys'
  import { sourceName } from '../logic/sources'
  import { formatRoute } from '../logic/url'
  import { w } from '../words'
  import { OwnNames } from './own-names.svelte'

  interface Props {
    conversations: (Conversation | ConversationDetails)[]
    /** The ID of the open conversation. */
    current?: string | undefined
    /** The filters that the links keep. */
    options?: Record<string, string>
  }
  /** One row for each conversation, with its latest message. The arrow keys move between them. */
  let { conversations, current, options = {} }: Props = $props()

  const ownNames = new OwnNames()

  function authorOf(conversation: Conversation): string {
    const { last } = conversation
    if (last.kind === 'call' || last.system) return ''
    return ownNames.wrote(last, conversation.service) ? w.chats.you : needsSender(last, conversation) ? senderName(last) : ''
  }
</script>

<ol class="rows">
  {#each conversations as conversation (conversation.id)}
    {const { id, last, service } = $derived(conversation)}
    {const author = $derived(authorOf(conversation))}
    <li>
      <a href={formatRoute({ page: 'chats', id, options })} aria-current={id === current ? 'true' : undefined} onkeydown={moveBetweenRows} data-id={id} data-testid="conversation-row">
        <b class="cut"><bdi>{conversationName(conversation)}</bdi></b>
        <span class="dim small num">{shortDayAndYear(messageDay(last))}</span>
        <span class="dim cut">{#if author}<bdi>{author}</bdi>:{/if} <bdi>{previewOf(last)}</bdi></span>
        <span class="dim small">{sourceName(service)}</span>
        {#if 'calls' in conversation}<span class="counts dim small">{countsText(conversation)}</span>{/if}
      </a>
    </li>
  {/each}
</ol>

<style>
  a {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: baseline;
    column-gap: var(--s16);
    margin: 0 calc(-1 * var(--s8));
    padding: var(--s8);
    border-radius: var(--r);
  }

  a:hover,
  a[aria-current] {
    background: var(--press);
  }

  a > :nth-child(even) {
    text-align: end;
  }

  .cut {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .counts {
    grid-column: 1 / -1;
  }
</style>
