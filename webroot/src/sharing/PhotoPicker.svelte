<script lang="ts">
  import { dateTime } from '../words/format'
  import SelectMark from '../photos/SelectMark.svelte'
  import Thumbnail from '../photos/Thumbnail.svelte'
  import { takenText } from '../shared/photos'
  import type { Picture, SharedPhoto } from '../shared/view'
  import { w } from '../words'
  import { LIMITS } from './links'

  /** Chooses among the photos of some days or of an album. Pictures from chats are only chosen one by one. The arrow keys go from one to the next. */
  let { offered, fromChats, chosen, hint, onchoose }: { offered: Picture[]; fromChats: SharedPhoto[]; chosen: string[]; hint: string; onchoose: (ids: string[]) => void } = $props()
  const s = w.sharing.picker
  let focused = $state(0)
  let grid = $state<HTMLElement>()

  const own = $derived(offered.map((photo) => ({ id: photo.id, label: takenText(photo) ? s.photo(takenText(photo)) : w.shared.undatedPhoto })))
  const photos = $derived([...own, ...fromChats.map(({ id, time }) => ({ id, label: s.chatPhoto(dateTime(time)) }))])
  const isChosen = $derived(new Set(chosen))
  const isFull = $derived(chosen.length >= Math.min(photos.length, LIMITS.photos))
  const remaining = $derived(isFull ? [] : own.map(({ id }) => id).filter((id) => !isChosen.has(id)))

  function toggle(id: string, index: number) {
    focused = index
    if (isChosen.has(id)) onchoose(chosen.filter((other) => other !== id))
    else if (!isFull) onchoose([...chosen, id])
  }

  function onkeydown(e: KeyboardEvent) {
    if (!grid) return
    const columns = getComputedStyle(grid).gridTemplateColumns.split(' ').length
    const step = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns }[e.key]
    if (!step) return
    e.preventDefault()
    focused = Math.max(0, Math.min(photos.length - 1, focused + step))
    grid.querySelectorAll('button')[focused]?.focus()
  }
</script>

{#if photos.length}
  <p class="count">
    <span role="status">{s.chosen(chosen.length, photos.length)}</span>
    {#if own.length || chosen.length}
      <button type="button" class="link" onclick={() => onchoose(remaining.length ? [...chosen, ...remaining].slice(0, LIMITS.photos) : [])}>{remaining.length ? s.all : s.none}</button>
    {/if}
  </p>
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
  <div class="grid" role="group" aria-label={s.label} bind:this={grid} {onkeydown} data-testid="photo-picker">
    {#each photos as { id, label }, i (id)}
      <div class={['photo', { chosen: isChosen.has(id) }]} title={label}>
        <Thumbnail fileId={id} />
        {#if i >= own.length}<span class="small badge" aria-hidden="true">{s.chat}</span>{/if}
        <SelectMark {label} checked={isChosen.has(id)} isTabStop={i === Math.min(focused, photos.length - 1)} onclick={() => toggle(id, i)} />
      </div>
    {/each}
  </div>
  {#if fromChats.length}<p class="small">{s.fromChats(fromChats.length)}</p>{/if}
  <p class="small dim">{hint} {photos.length > LIMITS.photos ? s.most(LIMITS.photos) : ''}</p>
{:else}
  <p class="dim">{s.empty}</p>
{/if}

<style>
  .count {
    display: flex;
    justify-content: space-between;
  }

  .grid {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(76px, 1fr));
    grid-auto-rows: 80px;
    gap: var(--s4);
    max-height: 212px;
    overflow: auto;
  }

  .photo {
    position: relative;
  }

  .badge {
    position: absolute;
    bottom: var(--s8);
    inset-inline-end: var(--s8);
    padding: 0 var(--s4);
    border-radius: var(--r);
    background: var(--sheet);
  }

  .chosen {
    padding: var(--s4);
    border-radius: var(--r);
    background: var(--accent);
  }

  /* The whole picture is the checkbox. */
  .photo > :global(button) {
    position: absolute;
    inset: 0;
    place-items: start;
    width: auto;
    height: auto;
    padding: var(--s8);
    outline-offset: -2px;
  }
</style>
