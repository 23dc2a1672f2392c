<script lang="ts">
  import Search from '@lucide/svelte/icons/search'
  import * as api from '../api/mail'
  import { dayOf, hereOn } from '../words/format'
  import { formatRoute } from '../logic/url'
  import LabelList from '../mail/LabelList.svelte'
  import { groupLabels } from '../mail/labels'
  import { Loaded } from '../mail/loaded.svelte'
  import LoadState from '../mail/LoadState.svelte'
  import MailFilters from '../mail/MailFilters.svelte'
  import ThreadList from '../mail/ThreadList.svelte'
  import { ThreadPages } from '../mail/threads.svelte'
  import ThreadView from '../mail/ThreadView.svelte'
  import { router } from '../state/router.svelte'
  import { w } from '../words'

  const PAGE_SIZE = 50
  const id = $derived(router.route.id)
  const options = $derived(router.route.options ?? {})

  /** An invalid date is passed on, so that the server explains it. */
  const bound = (date: string | undefined, edge: 'start' | 'end') => (date && Number.isFinite(dayOf(date)) ? hereOn(dayOf(date))[edge] : date || undefined)
  const filter = $derived({ label: options.label || undefined, person: options.person || undefined, from: bound(options.since, 'start'), to: bound(options.until, 'end') })
  const isReversed = $derived(!!options.since && !!options.until && options.since > options.until)
  const pages = new ThreadPages(() => ({ ...(!isReversed && filter), junk: 'false' }), PAGE_SIZE)
  const labels = new Loaded<api.Labels>({ key: () => '', load: api.labels, isPending: (found) => found.indexing })
  const groups = $derived(groupLabels(labels.value?.counts ?? []))
  const hasLabels = $derived(groups.some((group) => group.labels.length))
  const page = $derived(pages.value)

  /** The list keeps its pages and position while a thread is open. */
  let scrollTop = 0
  let lastOpened = ''
  $effect(() => void (lastOpened = id ?? lastOpened))
  function restore(list: HTMLElement) {
    list.scrollTop = scrollTop
    list.querySelector<HTMLElement>(`[data-id="${CSS.escape(lastOpened)}"]`)?.focus({ preventScroll: true })
  }
</script>

{#if id}
  {#key id}<ThreadView {id} />{/key}
{:else}
  <div class="page" data-idle={pages.isSettled && labels.isSettled} onscroll={(e) => (scrollTop = e.currentTarget.scrollTop)} {@attach restore}>
    {#if page && !page.threads.length && !page.indexing && labels.isSettled && !hasLabels && !Object.values(filter).some(Boolean)}
      <h1>{w.mail.empty}</h1>
      <p class="lead dim">{w.mail.emptyText}</p>
      <p class="actions"><a class="button primary" href="#/add">{w.bar.addData}</a></p>
    {:else}
      <div class="title">
        <h1>{w.pages.mail}</h1>
        <a class="button" href={formatRoute({ page: 'search', search: { kind: 'message' } })}><Search size={18} strokeWidth={1.75} aria-hidden="true" />{w.mail.search}</a>
      </div>
      <div class={{ beside: hasLabels }}>
        {#if hasLabels}<LabelList {groups} {options} />{/if}
        <div>
          <MailFilters {options} {groups} />
          <LoadState of={pages} />
          {#if isReversed}
            <p class="wrong" role="alert">{w.mail.reversed}</p>
          {:else if page}
            {#if page.indexing}<p class="state dim" role="status">{w.mail.indexing}</p>{:else if !page.threads.length}<p class="state dim" role="status">{w.mail.noMatch}</p>{/if}
            <ThreadList threads={page.threads} from={router.route} />
            {#if page.next}<p class="actions"><button class="button" aria-busy={pages.isExtending} onclick={pages.more}>{w.mail.more}</button></p>{/if}
          {/if}
        </div>
      </div>
    {/if}
  </div>
{/if}

<style>
  .title {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s16);
  }

  @media (min-width: 901px) {
    .beside {
      display: grid;
      grid-template-columns: 200px minmax(0, 1fr);
      gap: var(--s24);
    }
  }

  .lead,
  .state {
    max-width: 640px;
    margin: var(--s16) 0;
  }
</style>
