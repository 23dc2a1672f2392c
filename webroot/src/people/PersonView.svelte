<script lang="ts">
  import ArrowLeft from '@lucide/svelte/icons/arrow-left'
  import { ApiError } from '../api/http'
  import * as api from '../api/people'
  import type { SelectionRequest } from '../api/selections'
  import { displayName, isContactId, linkEdit, ME, withoutSource } from '../logic/people'
  import { formatRoute, type Route } from '../logic/url'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import ItemActions from '../parts/ItemActions.svelte'
  import SelectionDialog from '../selection/SelectionDialog.svelte'
  import { correct } from '../state/corrections.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { longDay, today } from '../words/format'
  import Aliases from './Aliases.svelte'
  import CardDetails from './CardDetails.svelte'
  import MergeDialog from './MergeDialog.svelte'
  import OwnAliasForm from './OwnAliasForm.svelte'
  import OwnBirthdayForm from './OwnBirthdayForm.svelte'
  import PersonChats from './PersonChats.svelte'
  import PersonPhotos from './PersonPhotos.svelte'
  import PersonRecords from './PersonRecords.svelte'
  import Portrait from './Portrait.svelte'
  import { loadRecordList } from './records.svelte'
  import YearChart from './YearChart.svelte'

  /** One person across all sources, or the user's own names and addresses. */
  let { id, back }: { id: string; back: Route } = $props()

  async function load(signal: AbortSignal) {
    try {
      const history = await api.history(id, signal)
      const contacts = await Promise.all(history.contacts.map((contact) => api.contact(contact.id, signal)))
      return { ...history, address: contacts[0]?.addresses[0], cards: contacts.flatMap(({ cards }) => cards) }
    } catch (e) {
      if (e instanceof ApiError && e.code === 'person-ambiguous') router.updateOn('people', { id: undefined, options: { q: withoutSource(id) } })
      throw e
    }
  }
  const loaded = new Loaded({ key: () => id, load, isPending: (found) => found.indexing })
  const person = $derived(loaded.value)
  const isMe = $derived(person?.id === ME)
  // A contact's ID needs no resolving, so its records load together with the history.
  const records = loadRecordList(() => (isContactId(id) ? id : person && !isMe ? person.id : ''))
  const name = $derived(isMe ? w.chats.you : person ? displayName(person, person.address) : w.pages.people)
  const otherNames = $derived([...new Set(person?.cards.map((card) => card.name))].filter((other) => other && other !== name))
  let isMerging = $state(false)
  /** It outlasts the person, who is gone before the dialog has said what remains. */
  let selecting = $state.raw<{ source: { request: SelectionRequest }; name: string }>()

  const selectAll = () => (selecting = { source: { request: { person: person?.id ?? id } }, name })
  const leave = () => router.updateOn('people', { ...back, id: undefined })
  const has = (...kinds: string[]) => person?.kinds.some(({ kind }) => kinds.includes(kind))
  const dayText = (time: string) => longDay(today(Date.parse(time)))
  const focus = (heading: HTMLElement) => heading.focus({ preventScroll: true })
</script>

<div class="page" data-idle={loaded.isSettled} data-testid="person">
  <div class="above" data-testid="person-actions">
    <a class="button plain" href={formatRoute(back)}><ArrowLeft size={18} strokeWidth={1.75} aria-hidden="true" />{w.people.back}</a>
    {#if person?.cards.length}
      <span class="card-actions" role="group" aria-label={w.people.card}>
        <span class="small">{w.people.card}:</span>
        <span class="buttons"><ItemActions ids={isContactId(person.id) ? [person.id] : person.contacts.map((contact) => contact.id)} title={person.cards[0]?.name || name} ondone={leave} onselectall={isMe ? undefined : selectAll} /></span>
      </span>
    {/if}
  </div>
  <div class="name">
    {#if person?.aliases.some(({ sources }) => sources.includes('photos'))}<Portrait id={person.id} size={72} />{/if}
    <h1 class={{ 'visually-hidden': !person }} tabindex="-1" {@attach focus}><bdi>{name}</bdi></h1>
  </div>
  <LoadState of={loaded} />
  {#if person?.indexing}<p class="dim" role="status">{w.people.indexing}</p>{/if}
  {#if person && isMe}
    <div class="stack own">
      <p class="dim">{w.people.own.text}</p>
      <Aliases {person}><OwnAliasForm /></Aliases>
      <OwnBirthdayForm birthday={person.birthday} />
      <CardDetails cards={person.cards} />
    </div>
  {:else if person}
    {#if otherNames.length}<p class="dim">{w.people.alsoKnownAs} <bdi>{otherNames.join(', ')}</bdi></p>{/if}
    {#if !person.cards.length}<p class="dim">{w.people.noContact}</p>{/if}
    {#if person.first && person.last}
      <dl data-testid="person-dates">
        <div><dt class="dim small">{w.people.first}</dt><dd>{dayText(person.first)}</dd></div>
        <div><dt class="dim small">{w.people.last}</dt><dd>{dayText(person.last)}</dd></div>
      </dl>
    {/if}
    <div class="columns">
      <div class="stack">
        {#if person.years.length}<YearChart years={person.years} />{/if}
        {#if has('media')}<PersonPhotos {person} />{/if}
        {#if !person.records}<p class="dim">{w.people.noRecords}</p>{/if}
      </div>
      <div class="stack side">
        <CardDetails cards={person.cards} />
        <Aliases {person}>
          <p class="actions">
            <button class="button" onclick={() => (isMerging = true)}>{w.people.merge}</button>
            <button class="button" onclick={() => correct([linkEdit(ME, person.id, true)], w.people.own.added)}>{w.chats.isMe}</button>
          </p>
        </Aliases>
        {#if has('chat', 'call')}<PersonChats id={person.id} />{/if}
        <p><button class="button wraps" onclick={selectAll} data-testid="select-person">{w.selection.person}</button></p>
      </div>
      {#if person.records}<PersonRecords {person} pages={records} />{/if}
    </div>
    {#if isMerging}<MergeDialog id={person.id} {name} onclose={() => (isMerging = false)} />{/if}
  {/if}
</div>
{#if selecting}<SelectionDialog {...selecting} ondone={leave} onclose={() => (selecting = undefined)} />{/if}

<style>
  .above {
    flex-wrap: wrap;
    margin: 0 calc(-1 * var(--s12));
  }

  .wraps {
    height: auto;
    min-height: var(--control);
    padding-block: var(--s8);
    white-space: normal;
  }

  .card-actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
  }

  .card-actions .small {
    padding-inline-start: var(--s12);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
  }

  .name {
    display: flex;
    align-items: center;
  }

  .name :global(img) {
    margin-inline-end: var(--s16);
  }

  h1 {
    outline: 0;
    overflow-wrap: anywhere;
  }

  dl {
    display: flex;
    gap: var(--s40);
    margin: var(--s12) 0 var(--s24);
  }

  .stack {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--s24);
  }

  .page :global(section > h2) {
    margin-bottom: var(--s8);
  }

  .own {
    max-width: 640px;
    margin-top: var(--s8);
  }

  @media (min-width: 901px) {
    .columns {
      grid-template-rows: auto 1fr;
      row-gap: var(--s24);
    }

    .side {
      grid-row: span 2;
    }
  }
</style>
