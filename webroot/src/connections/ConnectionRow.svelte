<script lang="ts">
  import { type Connection, needsSecret, pauseConnection, type Preset, removeConnection, syncConnection } from '../api/connections'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import { lake } from '../state/lake.svelte'
  import { w } from '../words'
  import { dateTime } from '../words/format'
  import ConnectionForm from './ConnectionForm.svelte'
  import SyncCounts from './SyncCounts.svelte'
  import SyncProblem from './SyncProblem.svelte'

  /** One connection, with the state of its sync and its actions. */
  let { connection: c, presets, onchange }: { connection: Connection; presets: Preset[]; onchange: () => Promise<void> } = $props()
  const s = w.connections
  let isChanging = $state(false)
  let confirming = $state(false)
  let data = $state<'keep' | 'remove'>('keep')
  let changeButton = $state<HTMLButtonElement>()
  const isRemoved = $derived(c.state === 'removed')
  const isPaused = $derived(c.state === 'paused')

  const run = (request: Promise<Response>) => request.then(onchange, (e: unknown) => lake.report(e))

  function close() {
    isChanging = false
    changeButton?.focus()
    void onchange()
  }

  function askToRemove() {
    data = isRemoved ? 'remove' : 'keep'
    confirming = true
  }
</script>

<article aria-label={c.name} data-testid="connection" data-state={c.state}>
  <p><b><bdi>{c.name}</bdi></b> <span class="dim">{s.kinds[c.kind]} · {c.address}</span></p>
  <p>
    <span role="status">{s.states[c.state]}</span>
    {#if c.synced}<span class="dim">· {s.synced(dateTime(c.synced))}</span>{/if}
    {#if c.imports}· <a class="link" href="#/add/{c.id}">{s.imports(c.imports)}</a>{/if}
  </p>
  {#if c.progress?.total}
    {const { folder, done, total } = $derived(c.progress)}
    <div class="progress" aria-hidden="true"><i style:width="{(100 * done) / total}%"></i></div>
    <p class="dim small num">{s.progress(folder, done, total)}</p>
  {/if}
  {#if c.counts.length}<SyncCounts counts={c.counts} />{/if}
  {#if c.expectedEnd}<p>{s.expectedEnd(dateTime(c.expectedEnd))}</p>{/if}
  {#if c.problem}<SyncProblem {...c.problem} />{/if}
  {#if c.next && (c.state === 'failed' || c.state === 'waiting')}<p class="dim small">{s.next(dateTime(c.next))}</p>{/if}
  {#if c.state !== 'removing'}
    <p class="links">
      {#if !isRemoved}
        <button class="link" bind:this={changeButton} aria-expanded={isChanging} onclick={() => (isChanging = !isChanging)}>{!needsSecret(c) ? s.change : c.oauth ? s.signInAgain : c.kind === 'ics' ? s.enterAddress : s.enterPassword}</button>
        <button class="link" onclick={() => run(pauseConnection(c.id, !isPaused))}>{isPaused ? s.resume : s.pause}</button>
        {#if !isPaused}
          <button class="link" onclick={() => run(syncConnection(c.id, false))}>{s.sync}</button>
          <button class="link" onclick={() => run(syncConnection(c.id, true))}>{s.syncAll}</button>
        {/if}
      {/if}
      <button class="link" onclick={askToRemove}>{isRemoved ? s.removeData : s.remove}</button>
    </p>
    {#if isChanging && !isRemoved}<ConnectionForm connection={c} {presets} onclose={close} />{/if}
  {/if}
  <ConfirmDialog bind:open={confirming} title={s.removeTitle(c.name)} confirm={s.remove} onconfirm={() => run(removeConnection(c.id, data))}>
    {#if !isRemoved}
      <p>{s.removeText}</p>
      <label><input type="radio" name={c.id} value="keep" bind:group={data} />{s.keepData}</label>
      <label><input type="radio" name={c.id} value="remove" bind:group={data} />{s.removeData}</label>
    {/if}
    <p class="dim">{s.removeDataText}</p>
  </ConfirmDialog>
</article>

<style>
  article {
    display: grid;
    gap: var(--s4);
    padding-bottom: var(--s16);
    border-bottom: 1px solid var(--line);
  }

  .links {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s8) var(--s16);
  }

  label {
    display: flex;
    gap: var(--s8);
    margin-block: var(--s8);
  }
</style>
