<script lang="ts">
  import type { DocumentSummary } from '../api/documents'
  import { messageRoute } from '../logic/chats'
  import { formatDay } from '../logic/documents'
  import { nameOf } from '../logic/entries'
  import { formatRoute } from '../logic/url'
  import { href, linkToDocument } from '../state/router.svelte'
  import { w } from '../words'

  /** A link to the message that a document is attached to, or else to the document. */
  let { file }: { file: DocumentSummary } = $props()

  const { message, source } = $derived(file)
  const address = $derived(!message ? linkToDocument(file.id) : source === 'email' ? href('mail', message.id) : formatRoute(messageRoute(message.id)))
</script>

<p>
  <a class="link" href={address} data-testid="document-origin">{w.documents.sources[source]}: <bdi>{message ? message.title || w.mail.noSubject : file.name}</bdi></a>
  <bdi class="dim">{[nameOf(message?.sender ?? ''), file.timeFrom === 'edit' ? '' : formatDay(file)].filter(Boolean).join(' · ')}</bdi>
</p>

<style>
  a {
    display: inline-block;
    margin-inline-end: var(--s4);
    padding: 2px 0;
  }
</style>
