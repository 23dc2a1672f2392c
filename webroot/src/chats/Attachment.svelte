<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text'
  import ImageOff from '@lucide/svelte/icons/image-off'
  import Paperclip from '@lucide/svelte/icons/paperclip'
  import type { Attachment } from '../api/chats'
  import { attachmentKind, photoOfAttachment } from '../logic/chats'
  import { bytes } from '../words/format'
  import { aspectOf } from '../logic/photos'
  import Player from '../photos/Player.svelte'
  import Thumbnail from '../photos/Thumbnail.svelte'
  import { whenVisible } from '../photos/visible'
  import { linkToDocument } from '../state/router.svelte'
  import { w } from '../words'

  /** A picture, video, sound or document, or the name of a file that cannot be shown. Its size is fixed before anything loads. */
  let { attachment, onview }: { attachment: Attachment; onview: (id: string) => void } = $props()

  const kind = $derived(attachmentKind(attachment))
  const label = $derived([w.chats.attachments[kind], attachment.name].filter(Boolean).join(': '))
  const photo = $derived(photoOfAttachment(attachment))
  const fileId = $derived(attachment.file?.id)
  let wasVisible = $state(false)
</script>

{#if photo}
  <button class={['picture', { sticker: kind === 'sticker' }]} style:aspect-ratio={Math.min(2, Math.max(0.7, aspectOf(photo)))} aria-label={label} onclick={() => onview(photo.id)} data-testid="chat-picture">
    <Thumbnail {photo} />
  </button>
{:else if fileId}
  <div class="sound small" {@attach whenVisible((is) => (wasVisible ||= is))}>{#if wasVisible}<Player id={fileId} {label} isSound />{/if}</div>
{:else if attachment.document}
  <a class="file" href={linkToDocument(attachment.document)} data-testid="open-document"><FileText size={20} strokeWidth={1.75} aria-hidden="true" /><bdi>{attachment.name}</bdi></a>
{:else}
  {const Icon = $derived(kind === 'image' || kind === 'sticker' ? ImageOff : Paperclip)}
  <div class="missing" data-testid="chat-placeholder">
    <Icon size={20} strokeWidth={1.75} aria-hidden="true" />
    <p>
      <bdi>{attachment.name ?? w.chats.attachments[kind]}</bdi><br />
      <span class="dim small">{[attachment.bytes && bytes(attachment.bytes), attachment.name ? w.chats.noPreview : w.chats.notInExport].filter(Boolean).join(' · ')}</span>
    </p>
  </div>
{/if}

<style>
  .picture {
    width: 240px;
    max-width: 100%;
    padding: 0;
    border: 0;
    background: none;
    cursor: zoom-in;
  }

  .sticker {
    width: 128px;
  }

  .sound {
    display: flex;
    align-items: center;
    width: 300px;
    max-width: 100%;
    height: 56px;
    overflow: hidden;
  }

  .file,
  .missing {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: var(--s8);
    padding: var(--s4) var(--s12) var(--s4) var(--s8);
    border: 1px dashed var(--edge);
    border-radius: var(--r);
  }

  .file {
    min-height: var(--control);
    border-style: solid;
  }
</style>
