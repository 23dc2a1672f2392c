<script lang="ts">
  import { tick } from 'svelte'
  import { AUDIT_CATEGORIES, type AuditCategory, type AuditEntries, type AuditEntry, listAuditEntries } from '../api/audit'
  import { errorText } from '../api/http'
  import { dateTime } from '../words/format'
  import Rich from '../parts/Rich.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'

  /** The account's audit log, newest first. */
  const s = w.audit
  let category = $state<AuditCategory | ''>('')
  let log = $state.raw<AuditEntries | undefined>()
  let problem = $state('')
  let loading = $state(true)
  let list = $state<HTMLElement>()
  let request = new AbortController()

  /** Loads the page that follows those shown, or the first one. */
  async function load(shown?: AuditEntries) {
    request.abort()
    const { signal } = (request = new AbortController())
    ;[log, problem, loading] = [shown, '', true]
    try {
      const page = await listAuditEntries(category, shown?.next ?? '', signal)
      log = { entries: [...(shown?.entries ?? []), ...page.entries], next: page.next }
    } catch (e) {
      if (signal.aborted) return
      problem = errorText(e)
    }
    loading = false
  }

  /** The button may disappear, so the focus moves to the first new entry. */
  async function loadOlder() {
    const known = log?.entries.length ?? 0
    await load(log)
    await tick()
    list?.querySelectorAll('li')[known]?.focus()
  }

  function describeSubject({ action, subject }: AuditEntry): string | null {
    if (action === 'sign-in' || action === 'sign-in-failed') return s.methods[subject ?? ''] ?? subject
    if (action === 'share-created' || action === 'share-revoked') return s.shareKinds[subject ?? ''] ?? subject
    return action === 'account-exported' && subject ? s.originals : subject
  }

  const describeDetails = (entry: AuditEntry) =>
    [entry.member && (entry.member.name ?? s.deletedAccount(entry.member.id)), describeSubject(entry), entry.count > 1 && s.times(entry.count)].filter(Boolean).join(', ')

  const describeOrigin = ({ actor, browser, address }: AuditEntry) =>
    [s.actors[actor === 'administrator' && lake.isOwner ? 'member' : actor], browser, address].filter(Boolean).join(' · ')

  $effect(() => {
    void load()
    return () => request.abort()
  })
</script>

<div class="page" data-idle={!loading}>
  <h1 class="large"><Rich text="*{w.pages.audit}*" /></h1>
  <p class="lead dim">{lake.isOwner ? s.leadOwner : s.lead}</p>
  <div class="filter" role="group" aria-label={s.filter}>
    {#each ['', ...AUDIT_CATEGORIES] as const as one (one)}
      <button class="chip" aria-pressed={category === one} onclick={() => (category = one)}>{one ? s.categories[one] : s.all}</button>
    {/each}
  </div>
  {#if log?.entries.length}
    <ul class="rows" bind:this={list}>
      {#each log.entries as entry (entry.id)}
        <li tabindex="-1" data-testid="audit-entry">
          <p><b>{s.actions[entry.action] ?? entry.action}</b> <bdi>{describeDetails(entry)}</bdi><br /><span class="dim">{describeOrigin(entry)}</span></p>
          <time class="dim" datetime={entry.time}>{dateTime(entry.time)}</time>
        </li>
      {/each}
    </ul>
    {#if log.next && !problem}<p class="actions"><button class="button" onclick={loadOlder}>{s.more}</button></p>{/if}
  {:else if log}
    <p role="status" data-testid="audit-empty">{category ? s.noneInCategory : s.none}</p>
  {:else if loading}
    <div class="skeleton"></div>
  {/if}
  {#if problem}<p class="wrong" role="alert">{problem} <button class="link" onclick={() => load(log)}>{w.tryAgain}</button></p>{/if}
</div>

<style>
  .lead,
  ul,
  .skeleton {
    max-width: 760px;
  }

  .filter {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8);
    margin-block: var(--s24);
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 var(--s16);
    padding: var(--s12) 0;
    overflow-wrap: anywhere;
  }

  .skeleton {
    height: 140px;
  }

  @media (max-width: 700px) {
    li {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
