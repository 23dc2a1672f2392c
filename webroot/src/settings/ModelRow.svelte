<script lang="ts">
  import { errorText } from '../api/http'
  import { cancelDownload, chooseModel, downloadModel, removeModel, type SearchModel, type SearchModels } from '../api/search'
  import { BUNDLED, listActions, type ModelAction } from '../logic/search-models'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import { searchModels } from '../state/search-models.svelte'
  import { w } from '../words'
  import ModelLanguages from './ModelLanguages.svelte'

  /** One embedding model, with what it costs, its download and its actions. */
  let { model, all }: { model: SearchModel; all: SearchModels } = $props()

  const REQUESTS = { download: downloadModel, retry: downloadModel, cancel: cancelDownload, use: chooseModel, remove: removeModel }
  const s = w.search.models
  let row: HTMLElement
  let running = $state<ModelAction>()
  let failure = $state('')
  let isConfirming = $state(false)

  const title = $derived(model.name === BUNDLED ? s.bundled : model.downloadable ? s.multilingual : model.name)
  const isActive = $derived(model.name === all.active)
  const actions = $derived(listActions(model, all))
  const download = $derived(model.downloadable ? all.download : undefined)
  const problem = $derived(all.enabled && !download ? (isActive && all.problem) || model.problem : undefined)
  const phase = $derived.by(() => {
    if (download && !download.error) return download.bytes < download.totalBytes ? 'downloading' : 'checking'
    return running === 'use' ? 'checking' : undefined
  })

  async function run(action: ModelAction) {
    if (running) return
    running = action
    failure = ''
    try {
      const changed = await REQUESTS[action](model.name)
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

<div class="line" role="group" aria-label={title} tabindex="-1" bind:this={row} data-testid="model-{model.name}">
  <div class="text">
    <p><bdi>{title}</bdi> <span class="dim"><ModelLanguages codes={model.languages} /></span></p>
    {#if model.name !== BUNDLED && model.bytes}
      <p class="small dim">{model.installed ? s.diskSize(model.bytes) : s.downloadSize(model.bytes)} {model.memoryBytes ? s.memory(model.memoryBytes) : ''}</p>
    {/if}
    {#if actions.includes('download')}<p class="small dim">{s.source} {isActive ? '' : s.effect}</p>
    {:else if actions.includes('use')}<p class="small dim">{s.switchEffect}</p>{/if}
    <div class="small" role="status">
      {#if phase}<p>{s[phase]}</p>{/if}
      {#if problem}<p class="wrong">{s.unusable} <span lang="en">{problem}</span></p>{/if}
      {#if download?.error}<p class="wrong">{s.failed} <span lang="en">{download.error}</span></p>{/if}
      {#if failure}<p class="wrong">{failure}</p>{/if}
    </div>
    {#if download && phase === 'downloading'}
      {@const { bytes, totalBytes, secondsLeft } = download}
      <div class="progress" role="progressbar" aria-label={s.downloading} aria-valuemin={0} aria-valuemax={totalBytes} aria-valuenow={bytes}><i style:width="{(100 * bytes) / totalBytes}%"></i></div>
      <p class="small dim num">{s.progress(bytes, totalBytes)} {secondsLeft === undefined ? '' : w.add.left(secondsLeft)} {s.background}</p>
    {/if}
  </div>
  <div class="actions">
    {#if isActive}<span class="dim">{all.enabled && !all.problem ? s.inUse : s.selected}</span>{/if}
    {#each actions as action (action)}
      <button class="button" aria-busy={running === action} onclick={() => (action === 'remove' ? (isConfirming = true) : run(action))}>{s.actions[action]}</button>
    {/each}
  </div>
  {#if actions.includes('remove')}
    <ConfirmDialog bind:open={isConfirming} title={s.removeTitle(title)} confirm={s.actions.remove} onconfirm={() => run('remove')}>{model.downloadable ? s.removeText : s.removeOwnText}</ConfirmDialog>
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
