<script lang="ts">
  import ListChecks from '@lucide/svelte/icons/list-checks'
  import X from '@lucide/svelte/icons/x'
  import type { SearchRequest } from '../api/search'
  import type { SelectionRequest } from '../api/selections'
  import type { Row } from '../logic/search-rows'
  import { toSelectionRequest } from '../logic/selection'
  import { w } from '../words'
  import type { ResultTicks } from './result-ticks.svelte'

  interface Props {
    ticks: ResultTicks
    shown: Row[]
    search: SearchRequest
    onpreview: (request: SelectionRequest) => void
  }
  /** Starts and ends the ticking of results. */
  let { ticks, shown, search, onpreview }: Props = $props()

  const request = $derived(toSelectionRequest(ticks, shown, search))
  const count = $derived(request.ids?.length ?? 0)
  const focus = (input: HTMLElement) => input.focus({ preventScroll: true })

  function onkeydown(e: KeyboardEvent) {
    if (e.key === 'Escape' && !document.querySelector('dialog[open]')) ticks.end()
  }
</script>

<svelte:window {onkeydown} />

<div class={{ active: ticks.isActive }} data-testid="results-selection">
  {#if ticks.isActive}
    <label><input type="checkbox" checked={ticks.isAll} onchange={(e) => ticks.setAll(e.currentTarget.checked)} {@attach focus} data-testid="select-all" />{w.selection.all}</label>
    <p class="dim num" role="status">{ticks.isAll ? '' : w.selection.ticked(count)}</p>
    <button class="button primary" disabled={!ticks.isAll && !count} onclick={() => onpreview(request)} data-testid="preview-selection">{w.selection.continue}</button>
    <button class="button plain icon tool" aria-label={w.photos.endSelection} title={w.photos.endSelection} onclick={() => ticks.end()}><X size={20} strokeWidth={1.75} /></button>
  {:else}
    <button class="button plain" onclick={() => (ticks.isActive = true)} data-testid="select-results"><ListChecks size={18} strokeWidth={1.75} aria-hidden="true" />{w.photos.select}</button>
  {/if}
</div>

<style>
  div {
    display: flex;
    align-items: center;
    justify-content: flex-end;
    gap: var(--s8);
  }

  .active {
    position: sticky;
    z-index: 2;
    top: 0;
    margin-bottom: var(--s8);
    padding: var(--s4) var(--s4) var(--s4) var(--s12);
    border-radius: var(--r);
    background: var(--sheet);
    box-shadow: var(--shadow);
  }

  label {
    display: flex;
    align-items: center;
    gap: var(--s8);
    min-height: var(--control);
    cursor: pointer;
  }

  input {
    flex: none;
    width: 18px;
    height: 18px;
    margin: 0;
    accent-color: var(--text);
  }

  p {
    flex: 1;
    font: var(--t13);
    text-align: end;
  }
</style>
