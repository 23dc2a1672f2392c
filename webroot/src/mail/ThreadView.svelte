<script lang="ts">
  import ArrowLeft from '@lucide/svelte/icons/arrow-left'
  import { untrack } from 'svelte'
  import { SvelteMap } from 'svelte/reactivity'
  import * as api from '../api/mail'
  import { isTyping } from '../logic/keys'
  import { formatRoute } from '../logic/url'
  import { router } from '../state/router.svelte'
  import { w } from '../words'
  import { Loaded } from './loaded.svelte'
  import LoadState from './LoadState.svelte'
  import Message from './Message.svelte'

  /** The thread of an email, which is open. */
  let { id }: { id: string } = $props()

  const loaded = new Loaded<api.Thread>({ key: () => id, load: (signal) => api.thread(id, signal), isPending: (thread) => thread.indexing })
  const toggled = new SvelteMap<string, boolean>()
  const thread = $derived(loaded.value)
  const messages = $derived(thread?.messages ?? [])
  const labels = $derived([...new Set(messages.flatMap((email) => email.ownLabels))])
  const isOpen = (email: api.Email) => toggled.get(email.id) ?? email.id === thread?.id
  const allOpen = $derived(messages.every(isOpen))
  const list = $derived({ ...router.route, id: '', quote: '' })

  function onkeydown(e: KeyboardEvent) {
    if (e.key === 'Escape' && !e.defaultPrevented && !isTyping(e.target) && !document.querySelector('dialog[open]')) router.navigate(list)
  }

  /** The URL names one email of the thread. If that one is removed, it names another, or the list. */
  function leave(removed: api.Email) {
    if (removed.id === thread?.id) router.updateOn('mail', { id: messages.findLast((email) => email.id !== removed.id)?.id ?? '' })
  }

  const focus = (heading: HTMLElement) => heading.focus({ preventScroll: true })
  const reveal = (emails: HTMLElement) => untrack(() => {
    if (messages.findIndex(isOpen) > 2) emails.querySelector('article.open')?.scrollIntoView()
  })
</script>

<svelte:window {onkeydown} />

<div class="page" data-idle={loaded.isSettled} data-testid="thread">
  <div class="reader">
    <div class="above">
      <a class="button plain back" href={formatRoute(list)}><ArrowLeft size={18} strokeWidth={1.75} aria-hidden="true" />{list.options ? w.mail.backToList : w.mail.back}</a>
      {#if messages.length > 1}<button class="button plain" onclick={() => { const open = !allOpen; messages.forEach((email) => toggled.set(email.id, open)) }}>{allOpen ? w.mail.collapseAll : w.mail.expandAll}</button>{/if}
    </div>
    <h1 class={{ 'visually-hidden': !thread }} dir="auto" tabindex="-1" {@attach focus}>{thread ? (messages.find((email) => email.subject)?.subject ?? w.mail.noSubject) : w.pages.mail}</h1>
    <LoadState of={loaded} />
    {#if thread}
      <p class="facts dim">
        <span>{w.mail.emails(thread.count)}</span>
        {#each labels as label (label)}<a class="small" href={formatRoute({ page: 'mail', options: { label } })}><bdi>{label}</bdi></a>{/each}
      </p>
      {#if thread.indexing}<p class="dim" role="status">{w.mail.indexing}</p>{/if}
      <div class="emails" {@attach reveal}>
        {#if thread.earlier}<a class="button" href={formatRoute({ ...list, id: thread.earlier })}>{w.mail.earlier}</a>{/if}
        {#each messages as email (email.id)}<Message {email} open={isOpen(email)} ontoggle={() => toggled.set(email.id, !isOpen(email))} onremoved={() => leave(email)} />{/each}
        {#if thread.later}<a class="button" href={formatRoute({ ...list, id: thread.later })}>{w.mail.later}</a>{/if}
      </div>
    {/if}
  </div>
</div>

<style>
  .reader {
    max-width: 880px;
    margin: 0 auto;
  }

  .above {
    margin: 0 calc(-1 * var(--s12));
  }

  h1 {
    outline: 0;
    overflow-wrap: anywhere;
  }

  .facts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s8);
    margin: var(--s8) 0;
  }

  .facts a {
    padding: 2px var(--s8);
    border-radius: 4px;
    background: var(--press);
    color: var(--text);
    overflow-wrap: anywhere;
  }

  .emails {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s8);
    margin-top: var(--s16);
  }
</style>
