<script lang="ts">
  import type { ListedPerson } from '../api/people'
  import { linkEdit } from '../logic/people'
  import LoadState from '../mail/LoadState.svelte'
  import { correct } from '../state/corrections.svelte'
  import { w } from '../words'
  import { PeoplePages } from './people.svelte'
  import PeopleList from './PeopleList.svelte'

  /** Finds another person and merges them with this one. */
  let { id, name, onclose }: { id: string; name: string; onclose: () => void } = $props()

  const SHOWN = 6
  const titleId = $props.id()
  let dialog: HTMLDialogElement
  let query = $state('')
  const pages = new PeoplePages(() => [query, 'frequent'], SHOWN)
  const others = $derived(pages.latest?.people.filter((other) => other.id !== id))

  function merge(other: ListedPerson) {
    void correct([linkEdit(id, other.id, true)], w.people.merged)
    dialog.close()
  }
  $effect(() => dialog.showModal())
</script>

<dialog bind:this={dialog} {onclose} aria-labelledby={titleId} data-testid="merge-dialog">
  <h2 id={titleId}>{w.people.mergeTitle(name)}</h2>
  <p class="dim">{w.people.mergeText}</p>
  <input class="input" type="search" placeholder={w.people.search} aria-label={w.people.search} maxlength="200" autocomplete="off" bind:value={query} />
  {#if others}<PeopleList people={others} onpick={merge} />{:else}<LoadState of={pages} />{/if}
  <p class="dim" role="status">{others?.length === 0 ? w.people.noMatch : ''}</p>
  <p class="actions">
    {#if pages.latest && pages.latest.people.length < pages.latest.total}<button class="button" aria-busy={pages.isExtending} onclick={pages.more}>{w.people.more}</button>{/if}
    <button class="button" onclick={() => dialog.close()}>{w.close}</button>
  </p>
</dialog>

<style>
  dialog {
    width: min(480px, calc(100vw - 24px));
    max-height: 84dvh;
    margin-top: 8dvh;
    overflow-wrap: anywhere;
  }

  input {
    margin: var(--s16) 0;
  }
</style>
