<script lang="ts">
  import { type RemovedItem, removedItems, restoreTrash } from '../api/items'
  import { count, dateTime } from '../words/format'
  import { kindLabel, kindTitle } from '../logic/search-rows'
  import DeleteItemDialog from '../parts/DeleteItemDialog.svelte'
  import SelectionList from '../selection/SelectionList.svelte'
  import { lake } from '../state/lake.svelte'
  import { changeItems, restore } from '../state/removal'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import Section from './Section.svelte'

  /** The hidden and deleted items, to restore them. */
  const PAGE_SIZE = 20
  let pages = $state(1)
  let items = $state.raw<RemovedItem[] | undefined>()
  let total = $state(0)
  let trash = $state.raw<[kind: string, items: number][]>([])
  let deleting = $state.raw<{ ids: string[]; title: string; isConversation: boolean } | undefined>()

  $effect(() => {
    void lake.dataVersion
    const stop = new AbortController()
    Promise.all(Array.from({ length: pages }, (_, page) => removedItems(page * PAGE_SIZE, PAGE_SIZE, stop.signal))).then(
      (loaded) => ([items, total, trash] = [loaded.flatMap((page) => page.items), loaded[0]?.total ?? 0, Object.entries(loaded[0]?.trash ?? {})]),
      (e: unknown) => lake.report(e),
    )
    return () => stop.abort()
  })

  async function restoreKind(kind: string) {
    if (await changeItems(restoreTrash(kind))) toasts.info(w.items.restored)
  }
</script>

<SelectionList />
<Section title={w.items.title} {items} few={Infinity} none={w.items.none}>
  {#snippet row(item)}
    {const kind = $derived(item.conversation ? w.items.conversation.kind : kindLabel(item.kind))}
    {const name = $derived(item.title || kind)}
    {const action = $derived(item.deleted ? w.items.allow : w.items.restore)}
    <span class="name" data-testid="removed-item"><bdi>{name}</bdi> <span class="dim">{[item.title && kind, item.time && dateTime(item.time), item.trashed && w.items.trash.label, item.deleted && w.items.isDeleted, item.deleted && item.conversation && dateTime(item.removed)].filter(Boolean).join(' · ')}</span></span>
    <span class="links">
      <button class="link" aria-label="{action}: {name}" onclick={() => restore([item.id], item.deleted ? w.items.allowed : w.items.restored)} data-testid="restore-item">{action}</button>
      {#if !item.deleted}<button class="link" aria-label="{w.items.delete} {name}" onclick={() => (deleting = { ids: [item.id], title: item.title, isConversation: item.conversation })}>{w.items.delete}</button>{/if}
    </span>
  {/snippet}
  {#if items && items.length < total}<p class="line"><button class="link" onclick={() => pages++}>{w.items.more(total - items.length)}</button></p>{/if}
</Section>
{#if trash.length}
  <Section title={w.items.trash.title} items={trash}>
    {#snippet row([kind, items])}
      <span data-testid="trashed-kind">{kindTitle(kind)} <span class="dim num">{count(items)}</span></span>
      <button class="link" aria-label="{w.items.trash.restore}: {kindTitle(kind)}" onclick={() => restoreKind(kind)} data-testid="restore-trash">{w.items.trash.restore}</button>
    {/snippet}
  </Section>
{/if}
{#if deleting}<DeleteItemDialog {...deleting} onclose={() => (deleting = undefined)} />{/if}

<style>
  .name {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 16px;
    justify-content: end;
  }
</style>
