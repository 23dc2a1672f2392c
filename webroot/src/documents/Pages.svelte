<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import ZoomIn from '@lucide/svelte/icons/zoom-in'
  import ZoomOut from '@lucide/svelte/icons/zoom-out'
  import { type DocumentDetails, formatPagePath, readPageImage } from '../api/documents'
  import Choice from '../parts/Choice.svelte'
  import { Picture } from '../photos/picture.svelte'
  import MarkedPassage from '../quotes/MarkedPassage.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  /** One page at a time, as an image from the server or as plain text. The browser never interprets the file. */
  let { file }: { file: DocumentDetails } = $props()

  const d = w.documents
  const [MIN_ZOOM, MAX_ZOOM, ZOOM_STEP] = [0.5, 3, 0.5]
  /** A quoted passage can be marked only in the text. */
  let prefersText = $state(!!router.route.quote)
  let zoom = $state(1)
  let region: HTMLElement

  const last = $derived(Math.max(1, file.texts.length, file.hasPreview ? file.pages : 0))
  const page = $derived(Math.min(last, router.route.document?.page ?? 1))
  const showsImage = $derived(file.hasPreview && !prefersText)
  const text = $derived(file.texts[page - 1]?.trimEnd())
  const picture = new Picture(() => (showsImage ? formatPagePath(file.id, page) : undefined), 2048, readPageImage)

  const turnTo = (number: number) => router.update({ document: { id: file.id, page: Math.max(1, Math.min(last, Math.round(number))) } })
  const zoomBy = (steps: number) => (zoom = Math.max(MIN_ZOOM, Math.min(MAX_ZOOM, zoom + steps * ZOOM_STEP)))

  function turnToTyped(field: HTMLInputElement) {
    if (field.value) turnTo(field.valueAsNumber)
    field.valueAsNumber = page
  }

  /** On a page that is wider than the window, the arrow keys scroll to its edge first. */
  export function handleKey(e: KeyboardEvent): void {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[e.key]
    const room = step === 1 ? region.scrollWidth - region.clientWidth - region.scrollLeft : region.scrollLeft
    if (step && (room < 1 || e.target !== region)) turnTo(page + step)
    else if (showsImage && ['+', '=', '-'].includes(e.key)) zoomBy(e.key === '-' ? -1 : 1)
    else return
    e.preventDefault()
  }

  $effect(() => region.focus())
  $effect(() => {
    void page
    region.scrollTo(0, 0)
  })
</script>

{#snippet tool(Icon: typeof ZoomIn, name: string, isOff: boolean, onclick: () => void)}
  <button class="button plain icon tool" aria-label={name} title={name} aria-disabled={isOff} {onclick}><Icon size={20} strokeWidth={1.75} /></button>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
<section bind:this={region} aria-label={d.page(page)} tabindex="0" data-testid="document-page">
  {#if picture.url}
    <img class="card" src={picture.url} alt={d.page(page)} style:--zoom={zoom} />
  {:else if showsImage && !picture.reason}
    <p role="status">{w.entries.loading}</p>
  {:else}
    {#if picture.reason}<p role="alert">{picture.reason}</p>{/if}
    {#if text}<pre class="card" dir="auto"><MarkedPassage {text} passage={router.route.quote} /></pre>
    {:else if file.state === 'ready'}<p>{d.emptyPage}</p>{/if}
  {/if}
</section>
{#if file.hasPreview || last > 1}
  <div class="tools">
    {#if last > 1}
      <span class="num">
        {@render tool(ChevronLeft, d.previous, page === 1, () => turnTo(page - 1))}
        <input class="input" type="number" min="1" max={last} value={page} aria-label={d.pageNumber} onchange={(e) => turnToTyped(e.currentTarget)} /> / {last}
        {@render tool(ChevronRight, d.next, page === last, () => turnTo(page + 1))}
      </span>
    {/if}
    {#if file.hasPreview}
      <span>
        <Choice label={d.view} options={[[false, d.pages], [true, d.text]]} value={prefersText} onchoose={(value) => (prefersText = value)} />
        {@render tool(ZoomOut, d.zoomOut, prefersText || zoom === MIN_ZOOM, () => showsImage && zoomBy(-1))}
        {@render tool(ZoomIn, d.zoomIn, prefersText || zoom === MAX_ZOOM, () => showsImage && zoomBy(1))}
      </span>
    {/if}
  </div>
{/if}

<style>
  section {
    flex: 1;
    min-height: 0;
    padding: var(--s12);
    overflow: auto;
    outline-offset: -2px;
    background: var(--press);
  }

  p {
    padding: var(--s16);
    text-align: center;
  }

  img {
    display: block;
    width: calc(var(--zoom) * min(100%, 880px));
    margin: auto;
  }

  pre {
    width: min(100%, 880px);
    margin: auto;
    padding: var(--s24);
    font: inherit;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  .tools {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: var(--s4) var(--s24);
    padding: var(--s8);
  }

  span {
    display: flex;
    align-items: center;
    gap: var(--s4);
  }

  input {
    width: 72px;
  }

  [aria-disabled='true'] {
    opacity: 0.4;
    cursor: default;
  }
</style>
