<script lang="ts">
  import ListFilter from '@lucide/svelte/icons/list-filter'
  import X from '@lucide/svelte/icons/x'
  import { type Chip } from '../logic/search-query'
  import { withOptions } from '../logic/search-route'
  import { formatRoute, type Route, type SearchOptions } from '../logic/url'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import FilterForm from './FilterForm.svelte'

  interface Props {
    chips: Chip[]
    /** The title of the result that the listed ones resemble. */
    likeTitle: string
    /** Whether to offer searching the words of the recognised filters as text. */
    offerText: boolean
    /** A country in the text that could be a filter. */
    offeredCountry: { name: string; route: Route } | undefined
    /** Suggestions for the person filter. */
    people: string[]
    /** Whether there is a search to sort. */
    active: boolean
  }
  /** The active filters, the form to change them, and the choice of order and mode. */
  let { chips, likeTitle, offerText, offeredCountry, people, active }: Props = $props()

  const s = w.search
  const options = $derived(router.route.search ?? {})
  let editing = $state(false)
  let toggle: HTMLElement

  const change = (part: SearchOptions) => router.navigate(withOptions(router.route, part))

  function close() {
    editing = false
    toggle.focus()
  }

  function remove(without: Route) {
    toggle.focus()
    router.navigate(without)
  }
</script>

{#snippet chip(type: string, label: string, without: Route)}
  <button class="chip" title={label} aria-label={s.removeFilter([type, label].filter(Boolean).join(' '))} onclick={() => remove(without)} data-testid="chip">
    {#if type}<span class="dim">{type}</span>{/if} <bdi>{label}</bdi><X size={16} strokeWidth={1.75} aria-hidden="true" />
  </button>
{/snippet}

<div class="bar">
  <button class="button" bind:this={toggle} aria-expanded={editing} onclick={() => (editing = !editing)}><ListFilter size={18} strokeWidth={1.75} aria-hidden="true" />{s.filters}</button>
  {#if options.like}{@render chip(s.similarTo, likeTitle || '…', withOptions(router.route, { like: undefined }))}{/if}
  {#each chips as { type, label, without }, i (i)}{@render chip(s.filterTypes[type], label, without)}{/each}
  {#if options.parse}{@render chip('', s.textOnly, withOptions(router.route, { parse: undefined }))}{/if}
  {#if offerText}<a class="link" href={formatRoute(withOptions(router.route, { parse: 'false' }))}>{s.asText}</a>{/if}
  {#if offeredCountry}<a class="link" href={formatRoute(offeredCountry.route)}>{s.onlyIn(offeredCountry.name)}</a>{/if}
  {#if active}
    <span class="choices">
      <label><span class="dim">{s.sort}</span>
        <select bind:value={() => options.sort, (sort) => change({ sort })}>
          <option value={undefined}>{s.sorts.relevance}</option><option value="newest">{s.sorts.newest}</option><option value="oldest">{s.sorts.oldest}</option>
        </select>
      </label>
      {#if !options.like}
        <label><span class="dim">{s.mode}</span>
          <select bind:value={() => options.mode, (mode) => change({ mode })}>
            <option value={undefined}>{s.modes.automatic}</option><option value="words">{s.modes.words}</option><option value="meaning">{s.modes.meaning}</option>
          </select>
        </label>
      {/if}
    </span>
  {/if}
</div>
{#if editing}{#key router.route.search}<FilterForm {people} personName={chips.findLast(({ type }) => type === 'person')?.label ?? ''} onclose={close} />{/key}{/if}

<style>
  .bar,
  .choices,
  label {
    display: flex;
    align-items: center;
    gap: var(--s8);
  }

  .bar,
  .choices {
    flex-wrap: wrap;
  }

  .bar > .link {
    margin-inline: var(--s4);
  }

  .choices {
    gap: 0 var(--s16);
    margin-inline-start: auto;
  }

  label {
    position: relative;
    gap: var(--s4);
  }

  select {
    height: var(--control);
    padding: 0 var(--s4);
    border: 0;
    border-radius: var(--r);
    background: var(--ground);
    font-weight: 560;
    cursor: pointer;
  }

  select:hover {
    background: var(--press);
  }

  .chip {
    max-width: min(100%, 400px);
  }

  .chip bdi {
    overflow: hidden;
    font-weight: 560;
    text-overflow: ellipsis;
  }

  .chip :global(svg) {
    flex: none;
  }

  @media (max-width: 700px) {
    .choices {
      gap: 0;
    }

    select {
      font: 560 var(--t13);
    }

    /* Kept for screen readers. */
    label span {
      position: absolute;
      width: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
