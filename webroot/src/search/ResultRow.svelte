<script lang="ts">
  import CalendarIcon from '@lucide/svelte/icons/calendar'
  import ScanSearch from '@lucide/svelte/icons/scan-search'
  import { similarTo } from '../logic/search-route'
  import { kindLabel, type Row } from '../logic/search-rows'
  import { formatRoute } from '../logic/url'
  import Tile from '../photos/Tile.svelte'
  import { viewer } from '../photos/viewer.svelte'
  import type { ResultTicks } from '../selection/result-ticks.svelte'
  import ResultTick from '../selection/ResultTick.svelte'
  import { w } from '../words'
  import Highlight from './Highlight.svelte'

  interface Props {
    row: Row
    href: string
    selected: boolean
    /** Whether the row names its kind, because no heading does. */
    showKind: boolean
    ticks?: ResultTicks | undefined
    onselect?: () => void
  }
  /** One result: what it is, and why it was found. */
  let { row, href, selected, showKind, ticks, onselect }: Props = $props()

  const detail = $derived([showKind && kindLabel(row.kind), row.detail, row.records && w.search.records(row.records)].filter(Boolean).join(' · '))
</script>

<li class={{ selected }}>
  {#if ticks}<ResultTick {row} {ticks} />{/if}
  {#if row.kind === 'media' && row.id}
    {const id = $derived(row.id)}
    <span class="photo"><Tile photo={{ id, title: row.title.text }} fileId={id} onclick={() => viewer.link(id)} /></span>
  {/if}
  <a class="result" {href} onfocus={onselect} onclick={onselect} data-testid="find">
    <span class="what">
      {#if row.hue !== undefined}<i class="dot" style:--c="var(--town{row.hue})"></i>{/if}<b><bdi><Highlight value={row.title} /></bdi></b>
      <bdi class={['dim', { detail: !!row.id }]}>{detail}</bdi>
      {#if row.foundIn}<bdi class="detail small" data-testid="found-in">{row.foundIn}</bdi>{/if}
    </span>
    <span class="why dim">
      {#if row.reason}<span class={{ tag: !!row.snippet?.text }}><Highlight value={row.reason} /></span>{/if}
      {#if row.snippet?.text}<bdi><Highlight value={row.snippet} /></bdi>{/if}
    </span>
  </a>
  {#if row.day}
    <a class="button plain icon" href={formatRoute(row.day)} title={w.photos.openDay} aria-label={w.photos.openDayOf(row.title.text)} data-testid="find-day"><CalendarIcon size={18} strokeWidth={1.75} /></a>
  {/if}
  {#if row.id}
    <a class="button plain icon" href={formatRoute(similarTo(row.id))} title={w.search.similar} aria-label="{w.search.similar}: {row.title.text}"><ScanSearch size={18} strokeWidth={1.75} /></a>
  {/if}
</li>

<style>
  li {
    display: flex;
    border-radius: var(--r);
    scroll-margin: var(--s40);
  }

  li:hover {
    background: var(--press);
  }

  li.selected {
    background: var(--sheet);
    box-shadow: var(--shadow);
  }

  .photo {
    flex: none;
    width: 72px;
    height: 54px;
    margin: var(--s4) 0 var(--s4) var(--s12);
  }

  li:not(:has(.icon)) {
    padding-inline-end: var(--control);
  }

  .result {
    display: grid;
    flex: 1;
    min-width: 0;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: start;
    gap: 0 var(--s24);
    padding: var(--s8) var(--s12);
    border-radius: var(--r);
    overflow-wrap: anywhere;
  }

  .what {
    --mark: color-mix(in srgb, var(--text) 11%, transparent);
  }

  .why,
  b:has(+ .detail) {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }

  .detail {
    display: block;
    font: var(--t13);
  }

  .dot {
    margin-inline-end: var(--s8);
  }

  .tag {
    margin-inline-end: var(--s4);
    padding: 0 6px;
    border: 1px solid var(--line);
    border-radius: 4px;
    font: var(--t13);
    white-space: nowrap;
  }

  @media (hover: hover) and (min-width: 701px) {
    li:not(:hover, :focus-within, .selected) .icon {
      opacity: 0;
    }
  }

  @media (max-width: 1100px) {
    .result {
      grid-template-columns: minmax(0, 1fr);
    }
  }

  @media (max-width: 700px) {
    li:not(:has(.icon)) {
      padding-inline-end: 0;
    }

    .photo {
      margin-inline: 0 var(--s12);
    }

    li.selected {
      background: none;
      box-shadow: none;
    }

    .result {
      padding-inline: 0;
    }
  }
</style>
