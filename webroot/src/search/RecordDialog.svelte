<script lang="ts">
  import { ApiError, errorText } from '../api/http'
  import { type SearchRecord, searchRecord } from '../api/search'
  import { messageRoute } from '../logic/chats'
  import { dateTime, dayOf, longDay } from '../words/format'
  import { describeOrder, formatBookedPeriod } from '../logic/orders'
  import { describeAmount } from '../logic/payments'
  import { similarTo } from '../logic/search-route'
  import { kindLabel, startsTrip } from '../logic/search-rows'
  import { sourceName } from '../logic/sources'
  import { formatRoute } from '../logic/url'
  import ItemActions from '../parts/ItemActions.svelte'
  import NoteText from '../parts/NoteText.svelte'
  import MarkedPassage from '../quotes/MarkedPassage.svelte'
  import { lake } from '../state/lake.svelte'
  import { href, router } from '../state/router.svelte'
  import { w } from '../words'

  interface Props {
    id: string
    /** The local day of the record, if it has one. */
    date: string | undefined
    onclose: () => void
  }
  /** The whole text of a result that no day shows, such as a contact or a document. */
  let { id, date, onclose }: Props = $props()

  const titleId = $props.id()
  let dialog: HTMLDialogElement
  let record = $state.raw<SearchRecord | undefined>()
  let error = $state('')

  $effect(() => dialog.showModal())
  $effect(() => {
    void lake.dataVersion
    const stop = new AbortController()
    searchRecord(id, stop.signal).then(
      (found) => ([record, error] = [found, '']),
      (e: unknown) => {
        if (!stop.signal.aborted) [record, error] = [undefined, e instanceof ApiError && e.status === 404 ? w.search.recordGone : errorText(e)]
      },
    )
    return () => stop.abort()
  })
</script>

<dialog bind:this={dialog} {onclose} aria-labelledby={titleId} data-testid="record">
  <h2 id={titleId} dir="auto">{record ? record.title || kindLabel(record.kind) : error || w.entries.loading}</h2>
  {#if record}
    <p class="dim">{[kindLabel(record.kind), date ? longDay(dayOf(date)) : record.time && dateTime(record.time), record.source !== 'lake' && w.entries.toldBy(sourceName(record.source))].filter(Boolean).join(' · ')}</p>
    {#if record.payment}<p class="lead num">{describeAmount(record.payment)}</p>{/if}
    {#if record.order}<p class="num">{[record.cancelled && w.people.cancelled, describeOrder(record.order), formatBookedPeriod(record.order)].filter(Boolean).join(' · ')}</p>{/if}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
    <div class="body" role="region" aria-labelledby={titleId} tabindex="0">
      {#if record.text && record.kind === 'note' && !router.route.quote}<div><NoteText text={record.text} /></div>
      {:else if record.text}<p class="text" dir="auto"><MarkedPassage text={record.text} passage={router.route.quote} /></p>{/if}
      {#if record.people.length}<div><h3>{w.entries.people}</h3>{#each record.people as person, i (i)}<p>{person}</p>{/each}</div>{/if}
      {#each record.links as link, i (i)}
        <p>{#if /^https?:\/\//.test(link)}<a class="link" href={link} target="_blank" rel="noreferrer noopener">{link}</a>{:else}{link}{/if}</p>
      {/each}
      {#if !record.text && !record.people.length && !record.links.length}<p class="dim">{w.search.noText}</p>{/if}
    </div>
  {/if}
  <div class="actions">
    {#if record?.source === 'mail'}<a class="button primary" href={href('mail', id)}>{w.mail.read}</a>{/if}
    {#if record?.kind === 'chat' || record?.kind === 'call'}<a class="button primary" href={formatRoute(messageRoute(id))}>{w.chats.open}</a>{/if}
    {#if record?.kind === 'contact'}<a class="button primary" href={href('people', id)}>{w.people.open}</a>{/if}
    {#if record && date}<a class="button" href={href('day', date)}>{w.search.openDay}</a>{/if}
    {#if record?.source === 'lake' && date && startsTrip(lake.life, date)}<a class="button" href={href('trip', date)}>{w.search.openTrip}</a>{/if}
    {#if record}<a class="button" href={formatRoute(similarTo(id))}>{w.search.similar}</a>{/if}
    {#if record && record.source !== 'lake'}<ItemActions ids={[id]} title={record.title} ondone={() => dialog.close()} />{/if}
    <button class="button" onclick={() => dialog.close()}>{w.close}</button>
  </div>
</dialog>

<style>
  dialog {
    width: min(720px, calc(100vw - 24px));
    max-width: none;
    overflow-wrap: anywhere;
  }

  h2 {
    font: 620 var(--t20);
  }

  .body {
    display: grid;
    gap: var(--s12);
    max-height: 56vh;
    margin-top: var(--s16);
    overflow: auto;
  }

  .text {
    white-space: pre-wrap;
  }

  .actions {
    justify-content: flex-end;
  }
</style>
