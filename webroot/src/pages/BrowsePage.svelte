<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import { listTopicRecords, summariseTopic, type TopicRecords } from '../api/topics'
  import Ahead from '../browse/Ahead.svelte'
  import { widen } from '../browse/columns'
  import RecordList from '../browse/RecordList.svelte'
  import TimeChart from '../browse/TimeChart.svelte'
  import { availableTopics, findTopic } from '../browse/topics.svelte'
  import ProfileQuestion from '../listening/ProfileQuestion.svelte'
  import { periodLabel } from '../logic/search-query'
  import { sourceName } from '../logic/sources'
  import { formatRoute } from '../logic/url'
  import { Loaded, refill } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import TopLists from '../parts/TopLists.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { count, dayOf, hereOn, today } from '../words/format'

  /** Music, films, web history and the other kinds of data that need no page of their own. */
  const s = w.browse
  let heading: HTMLElement

  const topic = $derived(findTopic(router.route.id) ?? availableTopics.all[0] ?? 'music')
  const range = $derived(router.route.range)
  const { service, row } = $derived(router.route.options ?? {})
  const findMidnight = (date: string | undefined) => date && hereOn(dayOf(date)).start
  const filter = $derived({ from: findMidnight(range?.from), to: findMidnight(range?.to), zone: hereOn(today()).zone, service, row })
  /** Unfiltered appointments from today on have a section of their own. */
  const hasAhead = $derived(topic === 'appointments' && !range && !service && !row)
  const key = $derived(JSON.stringify([topic, filter]))

  async function loadNext(shown: TopicRecords | undefined, signal: AbortSignal): Promise<TopicRecords> {
    const page = await listTopicRecords(topic, hasAhead ? { ...filter, to: hereOn(today()).start } : filter, shown?.next ?? undefined, signal)
    return { ...page, results: [...(shown?.results ?? []), ...page.results] }
  }

  const summary = new Loaded({ key: () => key, load: (signal) => summariseTopic(topic, filter, signal), isPending: ({ indexing }) => indexing })
  const records = new Loaded<TopicRecords>({
    key: () => key,
    load: async (signal, shown) => refill(await loadNext(undefined, signal), (list) => !!list.next && list.results.length < (shown?.results.length ?? 0), (list) => loadNext(list, signal)),
    isPending: ({ indexing }) => indexing,
  })
  $effect(availableTopics.refresh)

  // A new filter removes the control that chose it, and the focus with it.
  $effect(() => {
    if (key && document.activeElement === document.body) heading.focus()
  })

  const linkWith = (options: Record<string, string>) => formatRoute({ ...router.route, options: { ...router.route.options, ...options } })
  const services = $derived(Object.entries({ ...(service && { [service]: 0 }), ...summary.value?.services }).sort((a, b) => b[1] - a[1]))
  const top = $derived((summary.value?.top ?? []).map((one) => ({ ...one, href: linkWith({ row: one.id }) })))
  const chosen = $derived(top.find(({ id }) => id === row))
  const lists = $derived([...new Set(top.map(({ list }) => list))].filter((list) => list !== chosen?.list).map((list) => ({ key: list, title: s.lists[list], rows: top.filter((one) => one.list === list) })))
</script>

{#snippet removable(name: string, onclick: () => void)}
  <button class="chip on" aria-label={w.search.removeFilter(name)} {onclick}><bdi>{name}</bdi><X size={16} strokeWidth={1.75} aria-hidden="true" /></button>
{/snippet}

<div class="page" data-idle={summary.isSettled && records.isSettled && !summary.value?.indexing && !records.value?.indexing}>
  <h1 tabindex="-1" bind:this={heading}>{s.topics[topic]}</h1>
  <p class="lead dim" role="status" data-testid="topic-total">{summary.value?.indexing ? s.indexing : summary.value && s.counts[topic](summary.value.total)}</p>
  {#if topic === 'films'}<ProfileQuestion />{/if}
  <div class="actions" role="group" aria-label={s.filters}>
    {#if range}{@render removable(periodLabel({ from: dayOf(range.from), to: dayOf(range.to) - 1 }), () => router.update({ range: widen(range) }, true))}{/if}
    {#if row}{@render removable(chosen?.name ?? s.oneName, () => location.assign(linkWith({ row: '' })))}{/if}
    {#each services as [code, total] (code)}
      <button class="chip" aria-pressed={code === service} onclick={() => location.assign(linkWith({ service: code === service ? '' : code }))} data-testid="service">
        {sourceName(code)} {#if summary.value}<span class="dim num">{count(total)}</span>{/if}
      </button>
    {/each}
  </div>
  {#if hasAhead && summary.value?.total !== 0}<Ahead />{/if}
  <LoadState of={summary} />
  {#if summary.value}
    <TimeChart days={summary.value.days} describe={s.counts[topic]} />
    {#if lists.length}<h2 class="visually-hidden">{s.top}</h2><TopLists {lists} describe={s.counts[topic]} />{/if}
    {#each summary.value.omitted as list (list)}<p class="dim">{s.tooMany(s.lists[list])}</p>{/each}
    {#if topic === 'appointments'}<p class="small dim">{s.recurring}</p>{/if}
  {/if}
  <div class="records">
    {#if !summary.error}<LoadState of={records} />{/if}
    {#if records.value?.results.length}
      {#if hasAhead}<h2 class="past">{w.periods.past}</h2>{/if}
      <RecordList hits={records.value.results} />
    {:else if records.value && !records.value.indexing && !(hasAhead && summary.value?.total)}
      <p>{#if range || service || row}{s.noneFiltered}{:else}{s.none} <a class="link" href="#/add">{w.bar.addData}</a>{/if}</p>
    {/if}
    {#if records.value?.next}<button class="button" aria-busy={records.isExtending} onclick={() => records.extend(loadNext)}>{w.people.earlier}</button>{/if}
  </div>
</div>

<style>
  h1 {
    outline: 0;
  }

  .lead {
    min-height: 1lh;
  }

  .chip bdi {
    max-width: 60vw;
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .past {
    margin-bottom: var(--s8);
  }

  .records {
    margin-top: var(--s16);
  }
</style>
