<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert'
  import type { CoveredSource } from '../api/coverage'
  import { type Axis, findConnectRoute, findRefreshRoute, nameSource, needsData } from '../logic/coverage'
  import { formatRoute } from '../logic/url'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import CoverageBar from './CoverageBar.svelte'
  import SourceDetails from './SourceDetails.svelte'
  import SourceStatus from './SourceStatus.svelte'

  /** One source with its bar. The address names the source whose details are open. */
  let { source, axis }: { source: CoveredSource; axis: Axis } = $props()

  const s = w.coverage
  const name = $derived(nameSource(source.id, source.name))
  const isOpen = $derived(router.route.id === source.id)
  const connection = $derived(findConnectRoute(source))
  const action = $derived(source.supply === 'import' ? s.refresh : s.check)
  const Chevron = $derived(isOpen ? ChevronDown : ChevronRight)
  const notes = $derived([source.state === 'stopped' || source.state === 'due' ? '' : s.states[source.state], source.coverage.gaps.length ? s.gapCount(source.coverage.gaps.length) : ''].filter(Boolean))

  function revealIfLinked(row: HTMLElement) {
    if (router.route.id === source.id) row.scrollIntoView({ block: 'nearest' })
  }
</script>

<li data-testid="source" data-source={source.id} data-state={source.state} {@attach revealIfLinked}>
  <div class="source-grid">
    <button class="name" aria-expanded={isOpen} onclick={() => router.update({ id: isOpen ? undefined : source.id })}>
      <Chevron size={18} strokeWidth={1.75} aria-hidden="true" />
      <span>
        <b><bdi>{name}</bdi></b>{#if needsData(source)}<TriangleAlert size={16} strokeWidth={1.75} role="img" aria-label={s.needsData} />{/if}
        <span class="status dim small"><SourceStatus {source} />{notes.map((note) => ` · ${note}`).join('')}</span>
      </span>
    </button>
    <CoverageBar {source} {axis} />
    <div class="tools">
      {#if source.state !== 'ended'}
        {#if connection}<a class="button plain" href={formatRoute(connection)} aria-label="{s.connect}: {name}">{s.connect}</a>{/if}
        <a class={['button', { plain: !needsData(source) }]} href={formatRoute(findRefreshRoute(source))} aria-label="{action}: {name}">{action}</a>
      {/if}
    </div>
  </div>
  {#if isOpen}<div class="details"><SourceDetails {source} /></div>{/if}
</li>

<style>
  li {
    padding: var(--s8) 0;
  }

  .name {
    display: flex;
    align-items: center;
    gap: var(--s8);
    padding: 0;
    border: 0;
    background: none;
    text-align: start;
    overflow-wrap: anywhere;
    cursor: pointer;
  }

  .name > :global(svg) {
    flex: none;
    color: var(--dim);
  }

  .name span :global(svg) {
    margin-inline-start: var(--s8);
    color: var(--bad);
    vertical-align: -2px;
  }

  .status {
    display: block;
  }

  .tools {
    display: flex;
    justify-content: end;
    gap: var(--s4);
  }

  .details {
    padding: var(--s8) 0 var(--s8) 26px;
  }

  @media (max-width: 700px) {
    .tools {
      flex-direction: column-reverse;
    }
  }
</style>
