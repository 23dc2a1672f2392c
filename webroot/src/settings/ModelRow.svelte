<script lang="ts">
  import type { Snippet } from 'svelte'
  import { errorText } from '../api/http'
  import { cancelDownload, chooseModel, downloadModel, removeModel, type SearchModels } from '../api/search'
  import type { ModelAction } from '../logic/search-models'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import { searchModels } from '../state/search-models.svelte'
  import { w } from '../words'

  interface Props {
    name: string
    title: string
    actions: ModelAction[]
    download: SearchModels['download']
    problem: string | undefined
    /** Says that it is in use, or is empty. */
    use: string
    removeText: string
    /** Describes it. */
    children: Snippet
  }
  /** One model, with its download and its actions. */
  let { name, title, actions, download, problem, use, removeText, children }: Props = $props()

  const REQUESTS = { download: downloadModel, add: downloadModel, resume: downloadModel, retry: downloadModel, cancel: cancelDownload, use: chooseModel, remove: removeModel }
  const s = w.search.models
  let row: HTMLElement
  let running = $state<ModelAction>()
  let failure = $state('')
  let isConfirming = $state(false)

  const phase = $derived.by(() => {
    if (download && !download.error) return download.bytes < download.totalBytes ? 'downloading' : 'checking'
    return running === 'use' ? 'checking' : undefined
  })

  async function run(action: ModelAction) {
    if (running) return
    running = action
    failure = ''
    try {
      const changed = await REQUESTS[action](name)
      // The button is about to disappear, and the focus would go with it.
      if (row.contains(document.activeElement)) row.focus({ preventScroll: true })
      searchModels.set(changed)
    } catch (e) {
      failure = errorText(e)
      await searchModels.load()
    }
    running = undefined
  }
</script>

<div class="line" role="group" aria-label={title} tabindex="-1" bind:this={row} data-testid="model-{name}">
  <div class="text">
    {@render children()}
    <div class="small" role="status">
      {#if phase}<p>{s[phase]}</p>{/if}
      {#if problem}<p class="wrong">{s.unusable} <span lang="en">{problem}</span></p>{/if}
      {#if download?.error}<p class="wrong">{s.failed} <span lang="en">{download.error}</span></p>{/if}
      {#if failure}<p class="wrong">{failure}</p>{/if}
    </div>
    {#if download && phase === 'downloading'}
      {const { bytes, totalBytes, secondsLeft } = $derived(download)}
      <div class="progress" role="progressbar" aria-label={s.downloading} aria-valuemin={0} aria-valuemax={totalBytes} aria-valuenow={bytes}><i style:width="{(100 * bytes) / totalBytes}%"></i></div>
      <p class="small dim num">{s.progress(bytes, totalBytes)} {secondsLeft === undefined ? '' : w.add.left(secondsLeft)} {s.background}</p>
    {/if}
  </div>
  <div class="actions">
    {#if use}<span class="dim">{use}</span>{/if}
    {#each actions as action (action)}
      <button class="button" aria-busy={running === action} onclick={() => (action === 'remove' ? (isConfirming = true) : run(action))}>{s.actions[action]}</button>
    {/each}
  </div>
  {#if actions.includes('remove')}
    <ConfirmDialog bind:open={isConfirming} title={s.removeTitle(title)} confirm={s.actions.remove} onconfirm={() => run('remove')}>{removeText}</ConfirmDialog>
  {/if}
</div>

<style>
  .line {
    flex-wrap: wrap;
    row-gap: var(--s8);
    padding-block: var(--s8);
  }

  .text {
    flex: 1 1 240px;
    overflow-wrap: anywhere;
  }

  .actions {
    align-items: center;
    margin: 0;
  }

  .progress {
    margin: var(--s4) 0;
  }
</style>
