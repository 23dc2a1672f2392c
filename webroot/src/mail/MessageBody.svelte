<script lang="ts">
  import Download from '@lucide/svelte/icons/download'
  import Info from '@lucide/svelte/icons/info'
  import Paperclip from '@lucide/svelte/icons/paperclip'
  import * as api from '../api/mail'
  import { bytes, isoOf, today } from '../words/format'
  import { isDocument } from '../logic/documents'
  import { formatRoute } from '../logic/url'
  import ItemActions from '../parts/ItemActions.svelte'
  import { saveAs } from '../settings/saveFile'
  import { linkToDocument, router } from '../state/router.svelte'
  import { w } from '../words'
  import HtmlBody from './HtmlBody.svelte'
  import { imageLoader } from './images'
  import { failureText, Loaded } from './loaded.svelte'
  import LoadState from './LoadState.svelte'
  import PlainBody from './PlainBody.svelte'

  /** The content, attachments and actions of an open email. */
  let { email, onremoved }: { email: api.Email; onremoved: () => void } = $props()

  const MOST_PREVIEWS = 12
  const isPending = (content: api.Content) => content.unavailable?.code === 'media-pending'
  let showsImages = $state(false)
  const loaded = new Loaded<api.Content>({
    key: () => `${email.id} ${showsImages}`,
    load: async (signal, shown) => (shown && !shown.unavailable ? shown : api.content(email.id, showsImages, signal)),
    isPending,
  })
  const stop = new AbortController()
  const id = $derived(email.id)
  const imageUrl = $derived(imageLoader(id, stop.signal))
  let prefersText = $state(false)
  let lacksPassage = $state(false)
  let downloading = $state<number | null | undefined>()
  let failure = $state('')
  let body: HTMLElement

  const content = $derived(loaded.value)
  const passage = $derived(router.route.id === id ? router.route.quote : undefined)
  const html = $derived(prefersText ? null : content?.html)
  const files = $derived(content?.attachments.filter((file) => !(html && file.inline)) ?? [])
  const previews = $derived(files.filter((file) => file.image).slice(0, MOST_PREVIEWS))
  const notices = $derived(content ? [
    ...(content.unavailable ? [`${w.mail.storedText} ${w.mail.reasons[content.unavailable.code] ?? content.unavailable.detail}`] : []),
    ...(html && content.blockedImages ? [w.mail.blocked(content.blockedImages)] : []),
    ...content.notices.map((notice) => w.mail.notices[notice.code] ?? notice.detail),
  ] : [])

  function onerror(e: unknown) {
    if (!stop.signal.aborted) failure = failureText(e)
  }

  /** The button disappears, so the focus moves to the email. */
  function showImages() {
    body.focus({ preventScroll: true })
    showsImages = true
  }

  async function download(part: number | null, name: string) {
    if (downloading === part) return
    ;[downloading, failure] = [part, '']
    await api.file(id, part).then((blob) => saveAs(name, blob), onerror)
    downloading = undefined
  }

  /** The day on which an instant falls in the browser's time zone. */
  const localDay = (time: string) => isoOf(today(Date.parse(time)))

  $effect(() => () => stop.abort())
</script>

<div class="body" bind:this={body} tabindex="-1" data-loading={!loaded.isSettled}>
  <LoadState of={loaded} />
  {#if content}
    {#if notices.length}
      <div class="note dim small" data-testid="mail-notices"><Info size={16} strokeWidth={1.75} aria-hidden="true" /><div>
        {#each notices as notice (notice)}<p>{notice}</p>{/each}
        {#if html && content.remoteImages && !showsImages}<p><button class="link" onclick={showImages}>{w.mail.showImages}</button> {w.mail.showImagesHint}</p>{/if}
      </div></div>
    {/if}
    {#if html}{#key showsImages}<HtmlBody {html} title={w.mail.contentOf(email.subject || w.mail.noSubject)} loadsRemote={showsImages} {imageUrl} {onerror} passage={lacksPassage ? undefined : passage} onmissing={() => (prefersText = lacksPassage = true)} />{/key}{:else}<PlainBody text={content.text} {passage} />{/if}
    {#if previews.length}
      <div class="previews">
        {#each previews as file (file.part)}{#await imageUrl(file.part ?? 0) then src}<img {src} alt={file.name} />{:catch e}<p class="dim small">{file.name}: {failureText(e)}</p>{/await}{/each}
      </div>
    {/if}
    {#if files.length}
      <ul class="files" aria-label={w.mail.attachments}>
        {#each files as file, i (i)}
          <li>
            <button class="button" disabled={file.part === null} aria-busy={file.part !== null && downloading === file.part} title={file.name} onclick={() => download(file.part, file.name)} data-testid="attachment">
              <Paperclip size={18} strokeWidth={1.75} aria-hidden="true" /><bdi>{file.name}</bdi><span class="dim small">{file.part !== null && downloading === file.part ? w.mail.downloading : bytes(file.bytes)}</span>
            </button>
            {#if isDocument(file)}
              <a class="button plain" href={linkToDocument(`${id}.${content.attachments.indexOf(file) + 1}`)} aria-label="{w.documents.open}: {file.name}" data-testid="open-document">{w.documents.open}</a>
            {/if}
          </li>
        {/each}
      </ul>
    {/if}
    {#if failure}<p class="wrong" role="alert">{failure}</p>{/if}
    <div class="actions" data-testid="mail-actions">
      {#if content.html}<button class="button plain" onclick={() => (prefersText = !prefersText)}>{prefersText ? w.mail.showHtml : w.mail.showText}</button>{/if}
      {#if email.time}<a class="button plain" href={formatRoute({ page: 'day', id: localDay(email.time), entry: email.id })}>{w.search.openDay}</a>{/if}
      {#if !content.unavailable}
        <button class="button plain" title={w.mail.originalHint} aria-busy={downloading === null} onclick={() => download(null, `${email.subject.slice(0, 80).trim() || 'email'}.eml`)}>
          <Download size={18} strokeWidth={1.75} aria-hidden="true" />{downloading === null ? w.mail.downloading : w.mail.original}
        </button>
      {/if}
      <ItemActions ids={[email.id]} title={email.subject} ondone={onremoved} />
    </div>
  {/if}
</div>

<style>
  .body {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s12);
    margin-top: var(--s12);
    outline: 0;
  }

  .note {
    gap: var(--s8);
    overflow-wrap: anywhere;
  }

  .files,
  .previews {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: var(--s8);
  }

  img {
    max-width: 100%;
    max-height: 240px;
    border-radius: 4px;
  }

  li {
    display: flex;
    max-width: 100%;
  }

  li button {
    min-width: 0;
  }

  li :global(svg) {
    flex: none;
  }

  bdi {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .actions {
    gap: 0;
    margin: 0 calc(-1 * var(--s12));
  }
</style>
