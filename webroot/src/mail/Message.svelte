<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import ChevronUp from '@lucide/svelte/icons/chevron-up'
  import Paperclip from '@lucide/svelte/icons/paperclip'
  import type { Email, Mailbox } from '../api/mail'
  import { dateTime } from '../words/format'
  import { href } from '../state/router.svelte'
  import { w } from '../words'
  import MessageBody from './MessageBody.svelte'

  /** One email of a thread: a single row, or its headers and content. */
  let { email, open, ontoggle, onremoved }: { email: Email; open: boolean; ontoggle: () => void; onremoved: () => void } = $props()

  const FEW_RECIPIENTS = 8
  let showsAll = $state(false)
  const sender = $derived(email.from.map((from) => from.name || from.address).join(', ') || w.mail.noSender)
  const time = $derived(email.time ? dateTime(email.time) : w.mail.noDate)
</script>

{#snippet person({ name, address }: Mailbox)}
  {#if address}<a href={href('people', address)} title={address}><bdi>{name || address}</bdi></a>{:else}<bdi>{name}</bdi>{/if}
{/snippet}

<article class={{ open }} aria-label="{sender}, {time}" data-id={email.id} data-testid="message">
  <div class="head">
    <p class="from">
      {#if open && email.from.length}
        {#each email.from as from, i (i)}<b>{@render person(from)}</b> {#if from.name}<span class="dim small">{from.address}</span>{/if} {/each}
      {:else}<b><bdi>{sender}</bdi></b>{/if}
    </p>
    <button class="dim small num" aria-expanded={open} onclick={ontoggle} data-testid="message-toggle">
      {#if email.hasAttachments && !open}<Paperclip size={16} strokeWidth={1.75} role="img" aria-label={w.mail.attachments} />{/if}
      <span class="visually-hidden">{sender},</span>
      {time}
      {#if open}<ChevronUp size={18} strokeWidth={1.75} aria-hidden="true" />{:else}<ChevronDown size={18} strokeWidth={1.75} aria-hidden="true" />{/if}
    </button>
  </div>
  {#if open}
    {#each ['to', 'cc', 'bcc'] as const as field (field)}
      {const shown = $derived(showsAll ? email[field] : email[field].slice(0, FEW_RECIPIENTS))}
      {#if shown.length}
        <p class="dim small recipients">
          {w.mail.recipients[field]}
          {#each shown as recipient, i (i)}{i ? ', ' : ''}{@render person(recipient)}{/each}
          {#if shown.length < email[field].length}<button class="link" onclick={() => (showsAll = true)}>{w.mail.moreRecipients(email[field].length - shown.length)}</button>{/if}
        </p>
      {/if}
    {/each}
    <MessageBody {email} {onremoved} />
  {:else}
    <p class="dim snippet" dir="auto">{email.snippet}</p>
  {/if}
</article>

<style>
  article {
    position: relative;
    padding: var(--s8) var(--s16) var(--s12);
    border: 1px solid var(--line);
    border-radius: var(--r);
    overflow-wrap: anywhere;
    scroll-margin: var(--s16);
  }

  .open {
    background: var(--sheet);
  }

  article:not(.open):hover {
    background: var(--press);
  }

  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s12);
  }

  .head button {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--s8);
    min-height: var(--control);
    padding: 0;
    border: 0;
    background: none;
    cursor: pointer;
  }

  /* The whole row opens a closed email. */
  article:not(.open) .head button::after {
    content: '';
    position: absolute;
    inset: 0;
  }

  .from span {
    display: inline-block;
  }

  a {
    text-decoration: underline var(--edge);
    text-underline-offset: 3px;
  }

  a:hover {
    color: var(--accent);
  }

  .snippet {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
