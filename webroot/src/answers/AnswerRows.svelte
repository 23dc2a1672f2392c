<script lang="ts">
  import { tick } from 'svelte'
  import { type Answer, type AnswerRow, fetchAnswer, fetchAnswerCsv, type GroupRow, MAX_ROWS } from '../api/answers'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import { saveAs } from '../settings/saveFile'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { formatRow } from './amounts'
  import { listSides, nameSides } from './interpretation'
  import { linkGroup } from './links'
  import { nameGroup, translateDetail } from './names'
  import RecordLink from './RecordLink.svelte'
  import { markVenue } from './venues'

  /** The rows of an answer as a list or bar chart, with further pages and a download. */
  let { answer }: { answer: Answer } = $props()

  const PAGE_SIZE = 200
  let list: HTMLElement
  const query = $derived(answer.interpretation)
  const firstPage = $derived(answer.rows ?? [])
  const total = $derived(answer.total_rows ?? 0)
  const fetchRows = async (offset: number, limit: number, signal: AbortSignal) => (await fetchAnswer({ ...query, offset, limit }, signal)).answer?.rows ?? []
  const further = new Loaded<AnswerRow[]>({
    key: () => JSON.stringify(query),
    load: async (signal, shown) => (shown?.length ? fetchRows(firstPage.length, Math.min(MAX_ROWS, shown.length), signal) : []),
  })
  const rows = $derived([...firstPage, ...(further.value ?? [])])
  /** The bars of each currency have their own scale. */
  const largest = $derived(rows.reduce((most, { currency, value = 0 }) => most.set(currency, Math.max(value, most.get(currency) ?? 0)), new Map<string | undefined, number>()))
  const sides = $derived(listSides(markVenue(query)))
  const sideNames = $derived(nameSides(sides))

  /** A row is marked if any of its days is from photos. If it has more days than there are such days, others are not. */
  function describePhotoShare({ value }: GroupRow): string {
    const isPartial = (answer.unit === 'day' || answer.unit === 'night') && value > (answer.from_photos ?? 0)
    return isPartial ? w.answers.partlyFromPhotos : w.life.fromPhotos
  }

  async function showMore() {
    const offset = rows.length
    await further.extend(async (shown, signal) => [...shown, ...(await fetchRows(offset, PAGE_SIZE, signal))])
    await tick()
    list?.children[offset]?.querySelector('a')?.focus()
  }

  function downloadCsv() {
    const name = [query.subject, query.by, query.from, query.to].filter(Boolean).join('-')
    fetchAnswerCsv(query).then((csv) => saveAs(`${name}.csv`, csv), (e: unknown) => lake.report(e))
  }
</script>

<ol class={{ rows: firstPage.some((row) => 'start' in row) }} bind:this={list} data-testid="answer-rows">
  {#each rows as row, i (i)}
    <li>
      {#if 'start' in row}
        <RecordLink {answer} {row} />
      {:else}
        {const detail = $derived([translateDetail(query, row), row.from_photos && describePhotoShare(row)].filter(Boolean).join(' · '))}
        <a href={linkGroup(query, row)} style:--share="{(100 * row.value) / (largest.get(row.currency) || 1)}%">
          <span><bdi>{sideNames[i % sides.length]?.label ?? nameGroup(query, row)}</bdi> <bdi class="dim">{detail}</bdi></span>
          <span class="num">{formatRow({ ...answer, interpretation: sides[i % sides.length] ?? query }, row)}</span>
        </a>
      {/if}
    </li>
  {/each}
</ol>
{#if further.error}<LoadState of={further} />{/if}
{#if total}
  <p class="actions">
    {#if rows.length < total}<button class="button" aria-busy={further.isExtending} onclick={showMore}>{total - rows.length > PAGE_SIZE ? w.search.more : w.answers.showAll(total)}</button>{/if}
    <button class="button" onclick={downloadCsv}>{w.answers.csv}</button>
  </p>
{/if}

<style>
  ol {
    overflow-wrap: anywhere;
  }

  a {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s16);
    padding: var(--s8) 0 var(--s4);
    background: linear-gradient(var(--town8) 0 0) bottom left / max(2px, var(--share)) 4px no-repeat;
  }

  a[href]:hover {
    background-color: var(--press);
  }
</style>
