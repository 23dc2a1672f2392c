<script lang="ts">
  import type { PreviewTicks, Selection } from '../api/selections'
  import { aliasSourceName } from '../logic/people'
  import { kindTitle } from '../logic/search-rows'
  import { w } from '../words'
  import { count } from '../words/format'

  interface Props {
    selection: Selection
    /** The kinds that the user has left out, each with its last count. */
    exceptKinds: Record<string, number>
    ticks: PreviewTicks
  }
  /** What a selection has, and what stays. */
  let { selection, exceptKinds = $bindable(), ticks = $bindable() }: Props = $props()

  const s = w.selection
  const kinds = $derived(Object.entries({ ...selection.kinds, ...exceptKinds }).sort(([a, m], [b, n]) => n - m || a.localeCompare(b)))
  const { includes, stays, offers } = $derived(selection)
  const staying = $derived([
    stays.messages && s.stays.messages(stays.messages, stays.conversations ?? 0),
    ...(['shared', 'partial', 'meaning', 'attachments', 'derived'] as const).map((reason) => stays[reason] && s.stays[reason](stays[reason])),
  ].filter((text) => !!text))
  const notes = $derived((['partial', 'meaning', 'notices', 'attachments', 'bookings', 'copies', 'hidden', 'emailFiles'] as const).map((reason) => includes[reason] && s.includes[reason](includes[reason])).filter((text) => !!text))

  const mentions = $derived(includes.mentions ?? stays.mentions ?? 0)
  const firstNames = $derived(includes.firstName ?? stays.firstName ?? 0)

  function toggleAlias(id: string) {
    ticks.aliases = ticks.aliases.includes(id) ? ticks.aliases.filter((other) => other !== id) : [...ticks.aliases, id]
  }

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
  <label><input type="checkbox" bind:checked={ticks.shared} data-testid="with-shared" />{s.withShared(includes.shared ?? stays.shared ?? 0)}</label>
{/if}
{#if offers && (offers.aliases.length || mentions || firstNames)}
  <section data-testid="selection-offers">
    <h3>{s.offers.title}</h3>
    {#each offers.aliases as alias (alias.id)}
      <label><input type="checkbox" checked={ticks.aliases.includes(alias.id)} onchange={() => toggleAlias(alias.id)} data-testid="with-alias" /><span>{s.offers.alias(alias.items, alias.name || alias.id)} <span class="dim">{alias.sources.length ? alias.sources.map(aliasSourceName).join(', ') : w.people.card}</span></span></label>
    {/each}
    {#if mentions}<label><input type="checkbox" bind:checked={ticks.mentions} data-testid="with-mentions" />{s.offers.mentions(mentions)}</label>{/if}
    {#if firstNames}<label><input type="checkbox" bind:checked={ticks.firstName} data-testid="with-first-name" />{s.offers.firstName(firstNames, offers.firstName)}</label>{/if}
  </section>
{/if}
{#if staying.length}
  <section data-testid="selection-stays">
    <h3>{s.stays.title}</h3>
    {#each staying as text (text)}<p class="dim">{text}</p>{/each}
  </section>
{/if}
{#if ticks.partial || stays.partial}
  <label><input type="checkbox" bind:checked={ticks.partial} data-testid="with-partial" />{s.withPartial}</label>
{/if}

<style>
  li label,
  section label {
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
