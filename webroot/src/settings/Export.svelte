<script lang="ts">
  import X from '@lucide/svelte/icons/x'
  import { type ExportProgress, loadExport } from '../api/exports'
  import { errorText } from '../api/http'
  import { EXPORTS, type Export, exportQuery, type Format, hasFiles, isList, shareDone } from '../logic/exports'
  import { toasts } from '../state/toasts.svelte'
  import { w } from '../words'
  import { saveAs } from './saveFile'
  import { describeEnd, streamExport } from './streamExport'

  /** Asks what to export and in which format, and shows the progress of the download. `trip` is a day of the only trip to export. */
  let { open = $bindable(), trip = '' }: { open: boolean; trip?: string } = $props()
  const LAST_DAY = '9998-12-31'
  const s = w.settings
  let dialog: HTMLDialogElement | null
  let what = $derived<Export>(trip ? 'moves' : 'everything')
  let format = $derived<Format>(trip && (what === 'moves' || what === 'points') ? 'gpx' : EXPORTS[what][0])
  let first = $state('')
  let last = $state('')
  let chosenOriginals = $state<boolean | undefined>()
  let work = $state.raw<AbortController | undefined>()
  let progress = $state.raw<ExportProgress | undefined>()
  let message = $state('')
  const formats = $derived<readonly Format[]>(EXPORTS[what])
  const kinds = $derived((Object.keys(EXPORTS) as Export[]).filter((kind) => !trip || (kind !== 'contacts' && kind !== 'trips')))
  const isLimited = $derived(!!(trip || first || last))
  const originals = $derived(chosenOriginals ?? !isLimited)
  const percent = $derived(progress ? Math.round(shareDone(progress) * 100) : 0)

  $effect(() => {
    if (open && !dialog?.open) dialog?.showModal()
    if (!open && dialog?.open) dialog.close()
  })

  function close() {
    work?.abort()
    message = ''
    dialog?.close()
    open = false
  }

  async function save(e: SubmitEvent) {
    e.preventDefault()
    const abort = new AbortController()
    const query = exportQuery(what, format, originals, { trip, first, last })
    work = abort
    progress = undefined
    message = ''
    try {
      if (isList(what)) saveAs(`${s.exports[what]}${trip && ` ${trip}`}.${format}`, await loadExport(query, abort.signal))
      else message = describeEnd(await streamExport(query, abort.signal, (latest) => (progress = latest)))
      if (!message) {
        toasts.info(s.exportDone)
        close()
      }
    } catch (error) {
      if (!abort.signal.aborted) message = errorText(error)
    } finally {
      if (work === abort) work = undefined
    }
  }
</script>

<dialog bind:this={dialog} onclose={close} aria-labelledby="export-title">
  <header>
    <h2 id="export-title">{trip ? s.exportTrip : s.exportTitle}</h2>
    <button class="button plain icon tool" aria-label={w.close} onclick={close}><X size={20} strokeWidth={1.75} /></button>
  </header>
  <form onsubmit={save}>
    <div class="choices" hidden={!!work}>
      <label class="wide"><span class="small dim">{s.exportWhat}</span>
        <select class="input" bind:value={what} data-testid="export-kind">{#each kinds as kind (kind)}<option value={kind}>{s.exports[kind]}</option>{/each}</select>
      </label>
      {#if !trip && what !== 'contacts'}
        <label><span class="small dim">{s.exportFirst}</span><input class="input" type="date" max={last || LAST_DAY} bind:value={first} /></label>
        <label><span class="small dim">{s.exportLast}</span><input class="input" type="date" min={first} max={LAST_DAY} bind:value={last} /></label>
      {/if}
    </div>
    <fieldset hidden={!!work}>
      <legend>{s.exportAs}</legend>
      {#each formats as f (f)}<label><input type="radio" name="format" value={f} checked={f === format} onchange={() => (format = f)} />{s.formats[f]}</label>{/each}
      {#if what === 'everything'}
        <p class="dim">{isLimited ? s.exportPeriod : s.exportEverything}</p>
        <label><input type="checkbox" bind:checked={() => originals, (on) => (chosenOriginals = on)} aria-describedby="export-originals" />{s.withOriginals}</label>
        <p class="dim" id="export-originals">{isLimited ? s.periodOriginalsText : s.withOriginalsText}</p>
      {:else if isLimited && (what === 'documents' || what === 'items')}
        <p class="dim">{s.exportUndated}</p>
      {:else if what === 'items'}
        <p class="dim">{s.exportItems}</p>
      {:else if what === 'appointments' && isLimited}
        <p class="dim">{s.exportSeries}</p>
      {/if}
    </fieldset>
    {#if trip}<p class="small dim">{s.exportUnclipped}</p>{/if}
    {#if hasFiles(what) && !(what === 'everything' && originals)}
      <p role="status"><b>{s.filesLeftOut}</b> {what === 'everything' ? s.tickOriginals : s.chooseEverything}</p>
    {/if}
    {#if message}<p role="alert">{message}</p>{/if}
    {#if work && !isList(what)}
      <p class="dim">{progress ? s.exportProgress(progress.records, progress.bytes) : ''} {s.exportContinues}</p>
    {/if}
    <div class="foot">
      {#if work}
        <div class="progress" role="progressbar" aria-label={s.exportTitle} aria-valuenow={percent} aria-valuemin="0" aria-valuemax="100"><i style:width="{percent}%"></i></div>
        <button type="button" class="button" onclick={close}>{isList(what) ? s.stop : w.close}</button>
      {:else}
        <button class="button primary" data-testid="save-export">{s.saveFile}</button>
      {/if}
    </div>
  </form>
</dialog>

<style>
  dialog {
    width: min(540px, calc(100vw - 24px));
    padding-top: var(--s16);
  }

  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin-inline-end: -10px;
  }

  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s16);
  }

  .choices:not([hidden]) {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s12);
  }

  .input {
    width: 100%;
    margin-top: var(--s4);
  }

  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }

  legend {
    padding: 0 0 var(--s4);
    color: var(--dim);
    font: var(--t13);
  }

  fieldset label {
    display: flex;
    align-items: center;
    gap: var(--s8);
    min-height: 36px;
    cursor: pointer;
  }

  fieldset input {
    width: 18px;
    height: 18px;
    margin: 0;
    flex: none;
    accent-color: var(--text);
  }

  p {
    margin: 0;
  }

  fieldset p {
    padding: 0 0 var(--s8) calc(18px + var(--s8));
    font: var(--t13);
  }

  .wide {
    grid-column: 1 / -1;
  }

  .foot {
    display: flex;
    align-items: center;
    justify-content: flex-end;
    gap: var(--s16);
    min-height: var(--control);
  }

  .progress {
    flex: 1;
  }

  @media (max-width: 700px) {
    fieldset label {
      min-height: 44px;
    }
  }
</style>
