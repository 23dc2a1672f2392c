<script lang="ts">
  import type { Selection } from '../api/selections'
  import { kindTitle } from '../logic/search-rows'
  import { w } from '../words'
  import { count } from '../words/format'

  interface Props {
    selection: Selection
    /** The kinds that the user has left out, each with its last count. */
    exceptKinds: Record<string, number>
    partial: boolean
    shared: boolean
  }
  /** What a selection has, and what stays. */
  let { selection, exceptKinds = $bindable(), partial = $bindable(), shared = $bindable() }: Props = $props()

  const s = w.selection
  const kinds = $derived(Object.entries({ ...selection.kinds, ...exceptKinds }).sort(([a, m], [b, n]) => n - m || a.localeCompare(b)))
  const { includes, stays } = $derived(selection)
  const staying = $derived([
    stays.messages && s.stays.messages(stays.messages, stays.conversations ?? 0),
    ...(['shared', 'partial', 'meaning', 'mentions', 'hidden', 'derived'] as const).map((reason) => stays[reason] && s.stays[reason](stays[reason])),
  ].filter((text) => !!text))
  const notes = $derived((['partial', 'meaning', 'notices', 'attachments'] as const).map((reason) => includes[reason] && s.includes[reason](includes[reason])).filter((text) => !!text))

  function toggleKind(kind: string, records: number) {
    const others = Object.entries(exceptKinds).filter(([other]) => other !== kind)
    exceptKinds = Object.fromEntries(exceptKinds[kind] ? others : [...others, [kind, records]])
  }
</script>

{#if kinds.length}
  <ul data-testid="selection-kinds">
    {#each kinds as [kind, records] (kind)}
      <li>
        <label>
          <input type="checkbox" checked={!exceptKinds[kind]} onchange={() => toggleKind(kind, records)} />
          <span class="kind">{kindTitle(kind)}</span> <span class="num">{count(records)}</span>
        </label>
      </li>
    {/each}
  </ul>
{/if}
{#each notes as note (note)}<p class="dim">{note}</p>{/each}
{#if includes.shared ?? stays.shared}
  <label><input type="checkbox" bind:checked={shared} data-testid="with-shared" />{s.withShared(includes.shared ?? stays.shared ?? 0)}</label>
{/if}
{#if staying.length}
  <section data-testid="selection-stays">
    <h3>{s.stays.title}</h3>
    {#each staying as text (text)}<p class="dim">{text}</p>{/each}
  </section>
{/if}
{#if partial || stays.partial}
  <label><input type="checkbox" bind:checked={partial} data-testid="with-partial" />{s.withPartial}</label>
{/if}

<style>
  li label {
    min-height: 36px;
  }

  .kind {
    flex: 1;
  }

  h3 {
    margin: 0;
    font: inherit;
    font-weight: 620;
  }
</style>
