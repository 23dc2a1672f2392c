<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { Alias, LinkedPerson } from '../api/people'
  import { aliasSourceName, linkEdit, ME, withoutSource } from '../logic/people'
  import { correct } from '../state/corrections.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'

  /** The names, addresses and numbers that count as a person, and those that are only suggested. */
  let { person, children }: { person: LinkedPerson; children: Snippet } = $props()

  const s = w.people
  const prefix = $props.id()
  const isMe = $derived(person.id === ME)
  const linked = $derived([...person.contacts.filter(({ id }) => id !== person.id), ...person.aliases])
  let heading: HTMLElement
  let isBusy = $state(false)

  const nameOf = ({ id, type, name }: Alias) => (type === 'contact' ? name || s.unnamed : withoutSource(id))
  const factsOf = ({ type, sources, records }: Alias) => (type === 'contact' ? [s.card] : [...sources.map(aliasSourceName), s.records(records)])

  async function edit(other: Alias, isSame: boolean, said: string) {
    const { id } = person
    isBusy = true
    heading.focus({ preventScroll: true })
    // The URL may have the alias that is about to become somebody else.
    if (linked.includes(other)) router.updateOn('people', { id })
    await correct([linkEdit(id, other.id, isSame)], said)
    isBusy = false
  }
</script>

<section data-testid="person-aliases">
  <h2 tabindex="-1" bind:this={heading}>{isMe ? s.own.title : s.aliases}</h2>
  {#if !linked.length}<p class="dim">{s.noAliases}</p>{/if}
  <ul class="rows">
    {#each linked as alias, i (alias.id)}
      <li data-testid="alias">
        <p id="{prefix}-alias-{i}"><bdi>{nameOf(alias)}</bdi> <span class="dim small">{[...factsOf(alias), s.linkReasons[alias.reason]].filter(Boolean).join(' · ')}</span></p>
        {#if alias.id !== person.id && alias.reason !== 'self'}
          <button class="link" disabled={isBusy} aria-describedby="{prefix}-alias-{i}" onclick={() => edit(alias, false, isMe ? s.own.removed : s.unlinked)}>{isMe ? w.chats.isNotMe : s.unlink}</button>
        {/if}
      </li>
    {/each}
  </ul>
  {@render children()}
</section>
{#if person.suggestions.length}
  <section>
    <h2>{isMe ? s.own.suggestions : s.suggestions}</h2>
    <ul class="rows">
      {#each person.suggestions as alias, i (alias.id)}
        <li data-testid="suggestion">
          <p id="{prefix}-suggestion-{i}"><a class="link" href={href('people', alias.id)}><bdi>{nameOf(alias)}</bdi></a> <span class="dim small">{factsOf(alias).join(' · ')}</span></p>
          <button class="link" disabled={isBusy} aria-describedby="{prefix}-suggestion-{i}" onclick={() => edit(alias, true, isMe ? s.own.added : s.linked)}>{s.accept}</button>
          <button class="link" disabled={isBusy} aria-describedby="{prefix}-suggestion-{i}" onclick={() => edit(alias, false, s.dismissed)}>{s.dismiss}</button>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  h2 {
    outline: 0;
  }

  li {
    display: flex;
    align-items: center;
    gap: var(--s12);
    padding: var(--s8) 0;
  }

  li p {
    display: grid;
    flex: 1;
    justify-items: start;
    overflow-wrap: anywhere;
  }

  button {
    min-height: var(--control);
    font: 560 var(--t13);
  }
</style>
