<script lang="ts">
  import { type Snippet, tick } from 'svelte'
  import { withOptions } from '../logic/search-route'
  import { type Group, kindTitle, recordsOf, type Row } from '../logic/search-rows'
  import { formatRoute, type Route } from '../logic/url'
  import type { ResultTicks } from '../selection/result-ticks.svelte'
  import { router } from '../state/router.svelte'
  import { serverSearch } from '../state/search.svelte'
  import { w } from '../words'
  import PhotoResults from './PhotoResults.svelte'
  import ResultRow from './ResultRow.svelte'

  interface Props {
    groups: Group[]
    /** All rows as one list, instead of a few of each group. */
    list: Row[] | undefined
    /** Whether the server's rows still belong to the previous query. */
    stale: boolean
    /** Shown above a grid of photos. */
    photoNote: Snippet<[Row[]]>
    /** Present while the results have check boxes. */
    ticks: ResultTicks | undefined
  }
  /** The results. The arrow keys select one, and Enter opens it. */
  let { groups, list, stale, photoNote, ticks }: Props = $props()

  let root: HTMLElement
  let announcement = $state('')
  /** A row stays selected on the way back from it, but Enter in the field opens it only directly after an arrow key. */
  let followsArrow = false

  const shown = $derived(list ?? groups.flatMap((group) => group.rows))
  const selected = $derived(shown.find((row) => row.key === serverSearch.selected))
  const arePhotos = (all: Row[]) => all.length > 0 && all.every((row) => row.kind === 'media')
  const isInGrid = (row: Row) => arePhotos(list ?? [row])
  const routeOf = (row: Row): Route => (isInGrid(row) ? { ...router.route, photo: row.id } : row.document ? { ...router.route, document: row.document } : row.to) ?? withOptions(router.route, { record: row.id })
  const onlyKind = (kind: string) => formatRoute(withOptions(router.route, { kind }))

  async function move(step: number, inField: boolean) {
    serverSearch.selected = shown.at(selected ? (shown.indexOf(selected) + step) % shown.length : Math.min(0, step))?.key
    await tick()
    const link = root.querySelector<HTMLElement>('.selected .result, .selected > button')
    link?.parentElement?.scrollIntoView({ block: 'nearest' })
    if (inField) announcement = link?.innerText ?? ''
    else link?.focus({ preventScroll: true })
  }

  function onkeydown(e: KeyboardEvent) {
    const target = e.target as HTMLElement
    const inField = target.matches('input[type=search]')
    const step = { ArrowDown: 1, ArrowUp: -1 }[e.key]
    const canOpen = inField ? followsArrow : target.matches('body, main')
    followsArrow = !!step
    if (router.route.photo || router.route.document || e.isComposing || e.altKey || e.ctrlKey || e.metaKey || (!inField && target.closest('input, select, dialog'))) return
    if (step && shown.length) void move(step, inField)
    else if (e.key === 'Enter' && canOpen && selected) router.navigate(routeOf(selected))
    else return
    e.preventDefault()
  }
</script>

<svelte:window {onkeydown} />

{#snippet rows(all: Row[], showKind: boolean)}
  {#if arePhotos(all)}
    <div>{@render photoNote(all)}<PhotoResults rows={all} {ticks} /></div>
  {:else}
    <ul>
      {#each all as row (row.key)}
        <ResultRow {row} href={formatRoute(routeOf(row))} selected={row === selected} {showKind} {ticks} onselect={() => (serverSearch.selected = row.key)} />
      {/each}
    </ul>
  {/if}
{/snippet}

<div class="sections" bind:this={root} aria-busy={stale} data-testid="results">
  {#if list}
    {@render rows(list, !router.route.search?.kind || groups.length > 1)}
  {:else}
    {#each groups as { kind, count, rows: first } (kind)}
      <section data-testid="group-{kind}">
        <h2>
          {kindTitle(kind)}
          {#if first.length && count > recordsOf(first)}
            <a class="link" href={onlyKind(kind)} aria-label="{kindTitle(kind)}: {w.search.all(count)}">{w.search.all(count)}</a>
          {/if}
        </h2>
        {#if first.length}{@render rows(first, false)}{:else}<p class="line"><a class="link" href={onlyKind(kind)}>{w.search.show(count)}</a></p>{/if}
      </section>
    {/each}
  {/if}
</div>
<p class="visually-hidden" role="status">{announcement}</p>

<style>
  ul {
    display: grid;
    gap: var(--s4);
    padding: var(--s4) 0;
  }

  h2 {
    overflow-wrap: anywhere;
    hyphens: auto;
  }
</style>
