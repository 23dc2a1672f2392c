<script lang="ts">
  import Paperclip from '@lucide/svelte/icons/paperclip'
  import type { ThreadRow } from '../api/mail'
  import { count, recentDay } from '../words/format'
  import { moveBetweenRows } from '../logic/keys'
  import { formatRoute, type Route } from '../logic/url'
  import { w } from '../words'

  interface Props {
    threads: ThreadRow[]
    /** The list to which the reader returns. */
    from?: Route
  }
  /** One row for each thread. The arrow keys move between them. */
  let { threads, from = { page: 'mail' } }: Props = $props()

  const SHOWN_LABELS = 2
</script>

<ol class="rows">
  {#each threads as thread (thread.id)}
    <li>
      <a href={formatRoute({ ...from, id: thread.id })} onkeydown={moveBetweenRows} data-id={thread.id} data-testid="thread-row">
        <span class="senders">
          <bdi class="cut">{thread.senders.map((sender) => sender.name || sender.address).join(', ') || w.mail.noSender}</bdi>
          {#if thread.count > 1}<span class="dim small num" aria-hidden="true">{count(thread.count)}</span><span class="visually-hidden">{w.mail.emails(thread.count)}</span>{/if}
        </span>
        <span class="text cut"><b><bdi>{thread.subject || w.mail.noSubject}</bdi></b> <bdi class="dim">{thread.snippet}</bdi></span>
        <span class="end dim small num">
          {#each thread.ownLabels.slice(0, SHOWN_LABELS) as label (label)}<bdi class="label cut">{label}</bdi>{/each}
          {#if thread.hasAttachments}<Paperclip size={16} strokeWidth={1.75} role="img" aria-label={w.mail.attachments} />{/if}
          <span class="date">{thread.time ? recentDay(thread.time) : w.mail.noDate}</span>
        </span>
      </a>
    </li>
  {/each}
</ol>

<style>
  ol {
    container-type: inline-size;
  }

  a {
    position: relative;
    display: grid;
    grid-template: 'senders text end' / 220px minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 var(--s16);
    margin: 0 calc(-1 * var(--s8));
    padding: var(--s12) var(--s8);
    border-radius: var(--r);
  }

  a:hover,
  a:focus-visible {
    background: var(--press);
  }

  .senders,
  .end {
    display: flex;
    grid-area: senders;
    align-items: center;
    gap: var(--s8);
    min-width: 0;
  }

  .end {
    grid-area: end;
  }

  .text {
    grid-area: text;
  }

  .cut {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .label {
    max-width: 128px;
    padding: 0 6px;
    border: 1px solid var(--line);
    border-radius: 4px;
  }

  .date {
    min-width: 80px;
    text-align: end;
  }

  @container (max-width: 760px) {
    a {
      grid-template: 'senders end' 'text text' / minmax(0, 1fr) auto;
    }

    .label {
      display: none;
    }

    .date {
      min-width: 0;
    }
  }
</style>
