<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down'
  import ChevronRight from '@lucide/svelte/icons/chevron-right'
  import Search from '@lucide/svelte/icons/search'
  import { untrack } from 'svelte'
  import AnswerProblem from '../answers/AnswerProblem.svelte'
  import NotUnderstood from '../answers/NotUnderstood.svelte'
  import SearchAnswer from '../answers/SearchAnswer.svelte'
  import { immichStatus } from '../api/immich'
  import { searchRecord } from '../api/search'
  import type { SelectionRequest } from '../api/selections'
  import AskPanel from '../ask/AskPanel.svelte'
  import { conversation } from '../ask/conversation.svelte'
  import TopPlays from '../listening/TopPlays.svelte'
  import { looksLikeQuestion } from '../logic/ask'
  import { nameOf } from '../logic/entries'
  import { hereOn, monthYear, today } from '../words/format'
  import { scopeOfSearch } from '../logic/listening'
  import { buildDayRow, NO_LOCAL_RESULTS, searchLocally } from '../logic/search-local'
  import { buildPersonRows } from '../logic/search-people'
  import { askedPlace, chipsOf, findAskedDay, periodOf, requestOf, suggestCountry } from '../logic/search-query'
  import { withOptions, withText } from '../logic/search-route'
  import { groupRows, kindLabel, mergeRows, putExactFirst, type Row } from '../logic/search-rows'
  import { marksByYear } from '../logic/search-when'
  import { townName } from '../words/towns'
  import { formatRoute, parseRoute, type SearchOptions } from '../logic/url'
  import Rich from '../parts/Rich.svelte'
  import { PersonName } from '../people/person-name.svelte'
  import Quotes from '../quotes/Quotes.svelte'
  import CertaintyLink from '../search/CertaintyLink.svelte'
  import FilterBar from '../search/FilterBar.svelte'
  import Help from '../search/Help.svelte'
  import ImmichRow from '../search/ImmichRow.svelte'
  import ModelSuggestion from '../search/ModelSuggestion.svelte'
  import LateNotice from '../search/LateNotice.svelte'
  import Notices from '../search/Notices.svelte'
  import PhotoNote from '../search/PhotoNote.svelte'
  import RecordDialog from '../search/RecordDialog.svelte'
  import Results from '../search/Results.svelte'
  import WhenColumn from '../search/WhenColumn.svelte'
  import { ResultTicks } from '../selection/result-ticks.svelte'
  import ResultsBar from '../selection/ResultsBar.svelte'
  import SelectionDialog from '../selection/SelectionDialog.svelte'
  import { lake } from '../state/lake.svelte'
  import { places } from '../state/places.svelte'
  import { Polled } from '../state/polled.svelte'
  import { router } from '../state/router.svelte'
  import { IndexStatus } from '../state/search-status.svelte'
  import { serverSearch } from '../state/search.svelte'
  import { w } from '../words'

  const s = w.search
  const LOCAL_PAGE_SIZE = 100
  const status = new IndexStatus()
  let page: HTMLElement
  let retries = $state(0)
  let isQuoting = $state(false)
  let hasQuotes = $state(false)
  let likeTitle = $state('')

  const text = $derived(router.route.find ?? '')
  const options = $derived(router.route.search ?? {})
  const like = $derived(options.like)
  const key = $derived(formatRoute({ ...withOptions(router.route, { record: undefined }), photo: '', document: undefined, quote: '' }))
  const request = $derived(requestOf(router.route, hereOn(today()).zone))
  const isActive = $derived(!!request || !!text.trim())
  const isGrouped = ({ kind, sort, like }: SearchOptions) => !kind && !sort && !like
  const isEmbedding = $derived(!!status.latest?.meaning.pending)
  const isEmbeddingPhotos = $derived(!!status.latest?.photos.pending)

  serverSearch.resume(untrack(() => key))
  $effect(() => void places.load())
  $effect(() => {
    void [key, lake.dataVersion, isEmbedding, isEmbeddingPhotos, retries]
    return untrack(() => serverSearch.run(key, request, isGrouped(options)))
  })
  $effect(() => {
    const stop = new AbortController()
    likeTitle = ''
    // If this fails, so does the search, which reports it.
    if (like) searchRecord(like, stop.signal).then((record) => (likeTitle = record.title || kindLabel(record.kind)), () => {})
    return () => stop.abort()
  })

  const outcome = $derived(serverSearch.outcome)
  const response = $derived(outcome?.response)
  const shownKey = $derived(outcome?.key)
  const stale = $derived(shownKey !== key)
  /** Only the text takes effect at once. Other changes wait for the server, so that the layout changes in one step. */
  const applied = $derived(parseRoute(shownKey ?? key).search ?? {})
  $effect(() => page.scrollTo(0, shownKey ? serverSearch.scrollTop : 0))

  const content = $derived(applied.mode === 'words' ? undefined : status.latest?.photos)
  const searchesContent = $derived(content?.state === 'on')
  const hits = $derived([...(response?.results ?? []), ...(outcome?.others ?? [])])
  const parsed = $derived(response?.filters ?? [])
  const asked = $derived(askedPlace(parsed))
  const question = $derived((response?.answer ?? response?.unanswered)?.interpretation)
  const askedDay = $derived(response && !stale && isGrouped(applied) ? findAskedDay(response) : undefined)
  const listeningScope = $derived(response?.total && !response.answer ? scopeOfSearch(response, applied) : undefined)
  const local = $derived.by(() => {
    if (applied.person || applied.place || applied.sort || applied.like || lake.life === undefined) return NO_LOCAL_RESULTS
    const found = searchLocally(lake.life, places.all ?? [], asked ? townName(asked) : text, periodOf(applied))
    const rows = found.rows.filter((row) => (!applied.kind || row.kind === applied.kind) && (!asked || row.kind === 'town' || row.kind === 'trip'))
    return { rows, days: rows.length || !applied.kind ? found.days : [] }
  })
  const people = $derived(buildPersonRows(outcome?.people ?? [], outcome?.text ?? ''))
  const rows = $derived.by(() => {
    const merged = mergeRows([...people, ...(askedDay === undefined ? [] : [buildDayRow(lake.life, askedDay)]), ...local.rows], hits, lake.life)
      // A match by content is no guess from a caption.
      .map((row) => (searchesContent && row.kind === 'media' ? { ...row, isGuess: false } : row))
    return applied.sort ? merged : putExactFirst(merged, text)
  })
  const groups = $derived(groupRows(rows, response?.counts.kinds ?? {}))
  const total = $derived(groups.reduce((sum, group) => sum + group.count, 0))
  const isList = $derived(!isGrouped(applied) || (groups.length === 1 && !local.rows.length))
  /** A town can have thousands of places, so the browser's rows are paged too. */
  let localLimit = $derived(key ? LOCAL_PAGE_SIZE : 0)
  const hasMoreLocal = $derived(localLimit < local.rows.length)
  const list = $derived(isList ? (hasMoreLocal ? rows.slice(0, localLimit) : rows) : undefined)
  const shown = $derived(list ?? groups.flatMap((group) => group.rows))

  const ticks = new ResultTicks()
  let selecting = $state.raw<{ request: SelectionRequest }>()
  $effect(() => {
    void key
    untrack(() => ticks.end())
  })

  const years = $derived(marksByYear(local.days, outcome?.when?.days ?? [], lake.life?.all))
  const days = $derived.by(() => {
    const { from, to } = periodOf(applied) ?? { from: -Infinity, to: Infinity }
    return years.flatMap((year) => year.days).filter(({ day }) => day >= from && day <= to)
  })
  const personName = new PersonName(() => options.person ?? '')
  const chips = $derived(chipsOf(router.route, outcome?.text ?? '', parsed, personName.text, lake.life))
  const offerText = $derived(parsed.some((filter) => !response?.total || filter.type === 'trip' || (filter.type === 'place' && !asked)))
  const hasPlace = $derived(chips.some(({ type }) => type === 'place' || type === 'trip'))
  const offeredCountry = $derived(response && !stale && !hasPlace && !applied.parse ? suggestCountry(router.route, text, lake.life?.overview.countries.map(({ code }) => code) ?? []) : undefined)

  /** The search whose answer came later than its results. */
  let answeredKey = $state('')
  const hasAnswer = $derived(!!question && (!!response?.answer || answeredKey === shownKey))
  /** The records that can open over the page. */
  const records = $derived([...hits, ...conversation.turns.flatMap(({ reply }) => reply?.sources ?? [])])

  const immich = new Polled(immichStatus)
  $effect(() => void (lake.isOwner && immich.load()))
  const kindFilters = $derived([applied.kind, ...parsed.map((filter) => filter.type === 'kind' && filter.value)].filter((kinds) => !!kinds))
  const allowsPhotos = $derived(kindFilters.every((kinds) => /\b(media|photos)\b/.test(String(kinds))))
  const asksImmich = $derived(!!immich.latest?.smartSearch && !stale && !!response?.text && !question && applied.mode !== 'words' && allowsPhotos)
  const searchesPictures = $derived(!!immich.latest?.smartSearch && applied.mode !== 'words')
  const isLimitedToPhotos = $derived(!!kindFilters.length && allowsPhotos)
  const isWeak = $derived(searchesContent && isLimitedToPhotos && applied.mode === 'meaning')
  const offersCertainty = $derived(searchesContent && !!content?.embedded && !stale && !!response?.text && allowsPhotos && (isLimitedToPhotos || !total || !!response.counts.kinds['media']))
  const isIndexing = $derived(!!response?.indexing)
  /** The search for which Immich has found photos. */
  let immichKey = $state('')

  /** The heading changes only when a search has finished, so that it does not flicker while typing. */
  let heading = $state.raw<{ words: string; query: string; lead: string } | undefined>()
  $effect.pre(() => {
    const query = text.trim()
    const advice = chips.length ? s.noneFiltered(chips.some(({ type }) => type === 'trip')) : s.none
    if (!isActive) heading = undefined
    else if (stale) heading = untrack(() => heading) ?? { words: query ? s.searchingFor : s.searching, query, lead: '' }
    else if (outcome?.error && !total) heading = { words: outcome.invalid ? s.invalid : s.failed, query: '', lead: '' }
    else if (question) heading = { words: '', query, lead: '' }
    else if (!total && immichKey === key) heading = { words: w.immich.results.only, query: response?.text ?? query, lead: '' }
    else heading = { words: query ? s.resultsFor(total) : s.results(total), query, lead: days[0] && total ? s.days(days.length, monthYear(days[0].day)) : total ? '' : advice }
  })

  function closeKeyboard(e: KeyboardEvent & { currentTarget: HTMLElement }) {
    if (e.key === 'Enter' && !e.isComposing) e.currentTarget.blur()
  }
</script>

<!-- Immich always finds something, so its row comes first only in a search for photos. -->
{#snippet immichRow()}
  {#if asksImmich && request}
    {#key key}<ImmichRow {request} {isIndexing} onfound={(hasPhotos) => (immichKey = hasPhotos ? key : '')} />{/key}
  {/if}
{/snippet}

{#snippet photoNote(photos: Row[])}
  {#if response?.text}<PhotoNote rows={photos} {content} {isWeak} asksImmich={searchesPictures} />{/if}
{/snippet}

<div class="page" bind:this={page} onscroll={() => (serverSearch.scrollTop = page.scrollTop)} data-idle={lake.life !== undefined && !!places.all && !stale && !isQuoting && !!outcome?.people && !outcome.isAnswerComing && !!(status.latest ?? status.error)}>
  <label class="field phone">
    <Search size={18} strokeWidth={1.75} aria-hidden="true" />
    <!-- svelte-ignore a11y_autofocus -->
    <input type="search" enterkeyhint="search" placeholder={w.bar.search} aria-label={w.bar.search} value={text} autofocus={!untrack(() => isActive)} autocomplete="off" oninput={(e) => router.update(withText(router.route, e.currentTarget.value))} onkeydown={closeKeyboard} />
  </label>
  <h1 class="large" aria-live="polite">{#if heading}<Rich text={heading.words} /> <b><bdi>{heading.query}</bdi></b>{:else}{w.bar.search}{/if}</h1>
  {#if response && question && !stale}
    {#key key}<SearchAnswer outcome={response} correctedQuestion={response.corrected_question} onanswer={() => (answeredKey = key)} />{/key}
  {:else}
    <p class="lead dim">{#if lake.isEmpty}{s.noData} <a class="link" href="#/add">{w.bar.addData}</a>{:else}{heading?.lead ?? s.hint}{/if}</p>
  {/if}
  {#if stale}
    {#key key}<LateNotice />{/key}
  {:else if outcome}
    <AnswerProblem {outcome} onretry={() => retries++} />
  {/if}
  <Quotes {request} response={stale || hasAnswer ? undefined : response} bind:isLoading={isQuoting} bind:hasQuotes />
  {#if !hasQuotes || response?.not_understood?.suggestion}<NotUnderstood {text} response={stale || isQuoting ? undefined : response} />{/if}
  <AskPanel
    text={text.trim()}
    isAnswered={hasAnswer && !stale}
    isUnanswered={!!text.trim() && !!outcome?.text.trim() && !hasAnswer}
    isQuestion={!!(question ?? response?.not_understood) || looksLikeQuestion(outcome?.text ?? '')}
  />
  {#if hasAnswer}
    {const Chevron = $derived(serverSearch.isUnfolded ? ChevronDown : ChevronRight)}
    <button class="button fold" aria-expanded={serverSearch.isUnfolded} onclick={() => (serverSearch.isUnfolded = !serverSearch.isUnfolded)} data-testid="word-search">
      <Chevron size={18} strokeWidth={1.75} aria-hidden="true" />{s.wordSearch(total)}
    </button>
  {/if}
  {#if !hasAnswer || serverSearch.isUnfolded}
    <FilterBar {chips} {likeTitle} {offerText} {offeredCountry} people={[...new Set(hits.flatMap((hit) => (hit.person ? [nameOf(hit.person)] : [])))]} active={isActive} />
    <Notices {outcome} status={status.latest} onretry={() => retries++} />
    {#if lake.isOwner && status.latest?.meaning.state === 'on'}<ModelSuggestion />{/if}
    {#if isActive}
      <div class="columns">
        <div>
          {#if listeningScope}<TopPlays scope={listeningScope} isAboveResults />{/if}
          {#if kindFilters.length}{@render immichRow()}{/if}
          {#if request && shown.some((row) => row.itemIds)}<ResultsBar {ticks} {shown} search={request} onpreview={(chosen) => (selecting = { request: chosen })} />{/if}
          <Results {groups} {list} {stale} {photoNote} ticks={ticks.isActive ? ticks : undefined} />
          {#if !total && !stale && isLimitedToPhotos}{@render photoNote([])}{/if}
          {#if isList && (hasMoreLocal || response?.next)}
            <p class="actions"><button class="button" aria-busy={serverSearch.loadingMore} onclick={() => (hasMoreLocal ? (localLimit += LOCAL_PAGE_SIZE) : stale || serverSearch.more())}>{s.more}</button></p>
          {/if}
          {#if offersCertainty}<CertaintyLink {isWeak} {isLimitedToPhotos} />{/if}
          {#if !kindFilters.length}{@render immichRow()}{/if}
        </div>
        {#if years.length}<WhenColumn {years} results={outcome?.when?.years ?? {}} />{/if}
      </div>
    {:else}
      <Help />
    {/if}
  {/if}
</div>
{#if selecting}<SelectionDialog source={selecting} ondone={() => ticks.end()} onclose={() => (selecting = undefined)} />{/if}
{#if options.record}
  {#key options.record}
    <RecordDialog id={options.record} date={records.find(({ id }) => id === options.record)?.date ?? undefined} onclose={() => router.update({ ...withOptions(router.route, { record: undefined }), quote: undefined })} />
  {/key}
{/if}

<style>
  .phone {
    display: none;
  }

  h1 {
    overflow: hidden;
    padding-bottom: var(--s4);
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .fold {
    margin-bottom: var(--s16);
  }

  .lead {
    min-height: 1lh;
    margin-bottom: var(--s16);
  }

  @media (max-width: 700px) {
    .phone {
      display: flex;
      margin-bottom: var(--s16);
    }

    h1 {
      font: var(--t20);
      letter-spacing: -0.012em;
    }

    .lead {
      font: var(--t16);
    }
  }
</style>
