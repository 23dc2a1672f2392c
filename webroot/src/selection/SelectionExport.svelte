<script lang="ts">
  import { type ExportProgress } from '../api/exports'
  import { errorText } from '../api/http'
  import { describeEnd, streamExport } from '../settings/streamExport'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'

  /** Asks for a format, and downloads a selection. */
  let { id, onback }: { id: string; onback: () => void } = $props()

  const FORMATS = ['zip', 'ndjson', 'csv'] as const
  const s = w.settings
  const stop = new AbortController()
  let format = $state<(typeof FORMATS)[number]>('zip')
  let originals = $state(true)
  let isBusy = $state(false)
  let progress = $state.raw<ExportProgress | undefined>()
  let message = $state('')
  const hasFiles = $derived(originals && format === 'zip')

  $effect(() => () => stop.abort())

  async function save() {
    isBusy = true
    message = ''
    try {
      message = describeEnd(await streamExport(`selection=${id}&format=${format}&originals=${hasFiles}`, stop.signal, (latest) => (progress = latest)))
      if (!message) {
        toasts.info(s.exportDone)
        onback()
      }
    } catch (e) {
      message = errorText(e)
    }
    isBusy = false
  }
</script>

<div role="radiogroup" aria-label={s.exportAs}>
  {#each FORMATS as one (one)}<label><input type="radio" value={one} bind:group={format} disabled={isBusy} />{s.formats[one]}</label>{/each}
</div>
{#if format === 'zip'}<label><input type="checkbox" bind:checked={originals} disabled={isBusy} />{s.withOriginals}</label>{/if}
<p class="dim">{hasFiles ? w.selection.originalsText : s.filesLeftOut}</p>
{#if isBusy}<p class="dim" role="status">{progress ? s.exportProgress(progress.records, progress.bytes) : ''} {s.exportContinues}</p>{/if}
{#if message}<p role="alert">{message}</p>{/if}
<div class="actions">
  <button class="button" onclick={onback}>{w.selection.back}</button>
  <button class="button primary" disabled={isBusy} onclick={save} data-testid="save-export">{s.saveFile}</button>
</div>

<style>
  div > label {
    min-height: 36px;
  }
</style>
