<script lang="ts">
  import { type DocumentSummary, formatPagePath, readPageImage } from '../api/documents'
  import { explainState, formatDay, formatTitle } from '../logic/documents'
  import { Picture } from '../photos/picture.svelte'
  import { whenVisible } from '../photos/visible'
  import { linkToDocument } from '../state/router.svelte'
  import { w } from '../words'

  /** A document in the grid, with its first page or the start of its text. */
  let { file }: { file: DocumentSummary } = $props()

  let isWanted = $state(false)
  const picture = new Picture(() => (isWanted && file.hasPreview ? formatPagePath(file.id, 1) : undefined), 256, readPageImage)
</script>

<a href={linkToDocument(file.id)} title={formatTitle(file)} data-testid="document" {@attach whenVisible((is) => (isWanted = is || !!picture.url))}>
  <span class="sheet">
    {#if picture.url}<img src={picture.url} alt="" />
    {:else if !file.hasPreview || picture.reason}<span class={['excerpt small', { dim: !file.excerpt }]} dir="auto" aria-hidden={!!file.excerpt}>{file.excerpt || explainState(file)}</span>{/if}
  </span>
  <b><bdi>{formatTitle(file)}</bdi></b>
  <span class="dim small">{[file.source === 'file' ? w.documents.types[file.type] : w.documents.sources[file.source], formatDay(file)].filter(Boolean).join(' · ')}</span>
</a>

<style>
  a > *, a {
    display: block;
  }

  b {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .sheet {
    position: relative;
    aspect-ratio: 3 / 4;
    margin-bottom: var(--s8);
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r);
    background: var(--sheet);
  }

  a:hover .sheet {
    border-color: var(--text);
  }

  img {
    display: block;
    width: 100%;
  }

  .excerpt {
    position: absolute;
    inset: var(--s12);
    overflow: hidden;
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
</style>
