<script lang="ts">
  import AppWindow from '@lucide/svelte/icons/app-window'
  import CalendarCheck from '@lucide/svelte/icons/calendar-check'
  import Dumbbell from '@lucide/svelte/icons/dumbbell'
  import Film from '@lucide/svelte/icons/film'
  import Gauge from '@lucide/svelte/icons/gauge'
  import Globe from '@lucide/svelte/icons/globe'
  import Image from '@lucide/svelte/icons/image'
  import ListChecks from '@lucide/svelte/icons/list-checks'
  import Mail from '@lucide/svelte/icons/mail'
  import MapPin from '@lucide/svelte/icons/map-pin'
  import Megaphone from '@lucide/svelte/icons/megaphone'
  import MessageCircle from '@lucide/svelte/icons/message-circle'
  import Moon from '@lucide/svelte/icons/moon'
  import Music from '@lucide/svelte/icons/music'
  import NotebookText from '@lucide/svelte/icons/notebook-text'
  import Phone from '@lucide/svelte/icons/phone'
  import ShoppingBag from '@lucide/svelte/icons/shopping-bag'
  import Ticket from '@lucide/svelte/icons/ticket'
  import UserRound from '@lucide/svelte/icons/user-round'
  import Wallet from '@lucide/svelte/icons/wallet'
  import { untrack } from 'svelte'
  import type { Entry } from '../api/types'
  import { countsText, messageRoute } from '../logic/chats'
  import { flattenChecklists } from '../logic/checklist'
  import { type Family, familyOf, isRoomy, type ListedEntry, nameOf, type Row, rowsOf } from '../logic/entries'
  import { entryClock, entryDay, entryZoneLabel } from '../logic/entry-time'
  import { shortDay } from '../words/format'
  import { playText, sessionText } from '../logic/listening'
  import { describeOrder } from '../logic/orders'
  import { describeAmount } from '../logic/payments'
  import { personId } from '../logic/people'
  import { photosAmong } from '../logic/photos'
  import { sourceName } from '../logic/sources'
  import { formatRoute } from '../logic/url'
  import { listOf } from '../photos/lists.svelte'
  import Strip from '../photos/Strip.svelte'
  import { viewer } from '../photos/viewer.svelte'
  import { w } from '../words'

  interface Props {
    entries: ListedEntry[]
    /** Whether this is a way, which tells sport and distance already. */
    isWay: boolean
    zone: string
    /** When the day begins, UTC milliseconds. What began earlier shows its date. */
    since: number | undefined
    /** The entry that is open. */
    open: Entry | undefined
    onopen: (entry: Entry, row: HTMLElement) => void
    /** The entries of each part of the day, if it has several. */
    day?: Entry[][]
    /** The rows that are unfolded at first. */
    expanded?: Family[]
  }
  /** What was read, written, seen and done during a stay or way, in quiet rows. */
  let { entries, isWay, zone, since, open, onopen, day, expanded = [] }: Props = $props()

  /** So many are shown of an opened row at first. */
  const MOST = 50
  const PHOTO_COLUMNS = 4

  const ICONS: Record<Family, typeof Mail> = {
    photo: Image, mail: Mail, chat: MessageCircle, call: Phone, post: Megaphone, note: NotebookText, event: CalendarCheck, task: ListChecks, workout: Dumbbell, sleep: Moon, watch: Film, web: Globe, purchase: ShoppingBag, payment: Wallet, booking: Ticket, install: AppWindow, measure: Gauge, place: MapPin,
  }
  const iconOf = (e: Entry) => (e.session ? Music : ICONS[familyOf(e)])
  const roomy = $derived(isRoomy(day ?? [entries]))
  let unfolded = $derived<string[]>(roomy ? ['mail', ...expanded] : expanded)
  let whole = $state<string[]>([])

  const rows = $derived(rowsOf(entries, roomy))

  // An entry that a link has opened may be in a folded row.
  $effect.pre(() => {
    const id = open?.id
    untrack(() => {
      const row = rows.find((r) => r.entries.some((e) => e.id === id))
      if (row && !unfolded.includes(row.key)) unfolded = [...unfolded, row.key]
      if (row && row.entries.findIndex((e) => e.id === id) >= MOST) whole = [...whole, row.key]
    })
  })

  function tell(e: Entry): string {
    const family = familyOf(e)
    const title = e.title || (family === 'note' && e.text ? flattenChecklists(e.text) : e.text) || w.entries.untitled[family]
    if (e.cancelled) return `${w.people.cancelled}: ${title}`
    if (e.payment) return `${describeAmount(e.payment)} · ${title}`
    if (e.order) return [title, describeOrder(e.order)].filter(Boolean).join(' · ')
    if (family === 'mail' && e.person) return `${nameOf(e.person)}: ${title}`
    if (family === 'watch') return playText({ ...e, title })
    if (family === 'workout' && isWay && e.averageHeartRate) return w.entries.effort(e.averageHeartRate, e.energyKcal)
    if (family === 'workout') return w.entries.workout(title, e.distanceMeters)
    if (family === 'sleep') return w.entries.slept((e.end ?? e.start) - e.start)
    return title
  }
  function timeNote(e: Entry): string {
    const isEarlier = since !== undefined && e.start < since && !e.wholeDay
    const notes = [isEarlier ? w.day.began(shortDay(entryDay(e, zone))) : '', entryZoneLabel(e, zone)].filter(Boolean)
    return notes.length ? ` (${notes.join(', ')})` : ''
  }
  const toggle = (row: Row) => (unfolded = unfolded.includes(row.key) ? unfolded.filter((f) => f !== row.key) : [...unfolded, row.key])

  function view(id: string) {
    const all = photosAmong(day?.flat() ?? entries)
    viewer.open(listOf(all), all.findIndex((photo) => photo.id === id))
  }
</script>

{#snippet strip(row: Row)}
  {const photos = $derived(photosAmong(row.entries).filter((photo) => photo.file))}
  {const shown = $derived(photos.slice(0, PHOTO_COLUMNS * (roomy ? 3 : 1)))}
  {#if shown.length}<li class="strip"><Strip photos={shown} columns={PHOTO_COLUMNS} more={photos.length - shown.length} onopen={({ id }) => view(id)} /></li>{/if}
{/snippet}

{#snippet one(e: Entry, isInner: boolean)}
  {const Icon = $derived(iconOf(e))}
  <li class={{ inner: isInner, open: open?.id === e.id }}>
    <button onclick={(event) => onopen(e, event.currentTarget)} aria-haspopup="dialog" data-testid="entry" data-entry={e.id}>
      <time>{e.wholeDay ? '' : entryClock(e, zone)}</time><Icon size={18} strokeWidth={1.75} aria-hidden="true" /><span>{tell(e)}{timeNote(e)}</span>
    </button>
  </li>
{/snippet}

{#snippet conversation(e: Entry, chat: NonNullable<ListedEntry['chat']>)}
  {const Icon = $derived(ICONS[chat.messages ? 'chat' : 'call'])}
  {const [from, to] = $derived([entryClock(e, zone), entryClock(e, zone, chat.last)])}
  <li class="conversation">
    <a href={formatRoute(messageRoute(e.id))} data-testid="day-conversation">
      <time>{from}</time><Icon size={18} strokeWidth={1.75} aria-hidden="true" />
      <span><bdi>{e.title || w.entries.untitled.chat}</bdi> ({e.sources.map((source) => sourceName(source === 'meta' ? (e.service ?? source) : source)).join(', ')}): {countsText(chat)}{from === to ? '' : `, ${w.chats.until(to)}`}{timeNote(e)}</span>
    </a>
    {#if chat.partner}
      {const label = $derived(w.people.pageOf(nameOf(chat.partner)))}
      <a class="partner" href={formatRoute({ page: 'people', id: personId(e.sources[0] ?? '', chat.partner) })} aria-label={label} title={label} data-testid="day-person"><UserRound size={18} strokeWidth={1.75} aria-hidden="true" /></a>
    {/if}
  </li>
  {#each day ? [] : chat.lines as line (line.id)}
    <li class="inner">
      <a href={formatRoute(messageRoute(line.id))} data-testid="chat-line"><time></time><i></i><span>{#if line.person}<bdi>{nameOf(line.person)}</bdi>:{/if} <bdi>{line.text}</bdi></span></a>
    </li>
  {/each}
{/snippet}

<ul data-testid="entries">
  {#each rows as row (row.entries[0]?.id)}
    {const [first] = $derived(row.entries)}
    {#if first?.chat}
      {@render conversation(first, first.chat)}
    {:else if row.entries.length === 1 && first}
      {@render one(first, false)}
      {@render strip(row)}
    {:else}
      {const Icon = $derived(first ? iconOf(first) : ICONS[row.family])}
      {const isOpen = $derived(unfolded.includes(row.key))}
      <li>
        <button onclick={() => toggle(row)} aria-expanded={isOpen} data-testid="folded">
          <time>{first && !first.wholeDay ? entryClock(first, zone) : ''}</time><Icon size={18} strokeWidth={1.75} aria-hidden="true" /><span>{first?.session ? sessionText(row.entries) : w.entries.many[row.family](row.entries.length)}{first ? timeNote(first) : ''}</span>
        </button>
      </li>
      {@render strip(row)}
      {#if isOpen}
        {const shown = $derived(whole.includes(row.key) ? row.entries : row.entries.slice(0, MOST))}
        {#each shown as e (e.id)}{@render one(e, true)}{/each}
        {#if shown.length < row.entries.length}
          <li class="inner"><button onclick={() => (whole = [...whole, row.key])}><time></time><i></i><span class="link">{w.entries.more(row.entries.length - shown.length)}</span></button></li>
        {/if}
      {/if}
    {/if}
  {/each}
</ul>

<style>
  .strip {
    max-width: 560px;
    margin-block: 2px var(--s8);
    margin-inline-start: calc(var(--clock) + 40px);
  }

  a,
  button {
    display: grid;
    grid-template-columns: var(--clock) 40px 26px 1fr;
    align-items: start;
    width: calc(100% + 16px);
    margin: 0 -8px;
    padding: 2px 8px;
    border: 0;
    border-radius: var(--r);
    background: none;
    color: var(--dim);
    text-align: start;
    white-space: normal;
    cursor: pointer;
  }

  :is(a, button) > :global(svg) {
    grid-column: 3;
    margin-top: 3px;
  }

  i {
    grid-column: 3;
  }

  .conversation:has(.partner) {
    display: flex;
    gap: var(--s16);
  }

  .partner {
    display: block;
    width: auto;
    color: var(--accent);
    line-height: 0;
  }

  a:hover,
  button:hover,
  .open button {
    background: var(--press);
    color: var(--text);
  }

  time {
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }

  span {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow-wrap: anywhere;
  }

  .inner span {
    -webkit-line-clamp: 1;
    line-clamp: 1;
  }

  .inner > button > :global(svg) {
    opacity: 0.4;
  }
</style>
