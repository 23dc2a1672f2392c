<script lang="ts">
  import type { IndexJob, IndexProgress } from '../api/indexes'
  import { bytes, percentText } from '../words/format'
  import { w } from '../words'

  interface Props {
    job: IndexJob | undefined
    /** The work of a job in any process. */
    running: IndexProgress | null
    oncancel: () => void
  }
  /** The progress of the running job, or the outcome of the last one. It stays in view while the list is scrolled. */
  let { job, running, oncancel }: Props = $props()
  const s = w.settings.indexes
  const CHANGES_SHOWN = 3
  const isRunning = $derived(job?.state === 'running')

  function step({ index, phase, share }: IndexProgress): string {
    const name = Object.entries(s.phases).find(([start]) => phase.startsWith(start))?.[1]
    return [index, name, share === null ? '' : percentText(share * 100)].filter(Boolean).join(' · ')
  }

  function outcome({ action, state, done, findings, changes }: IndexJob): string {
    if (state !== 'done') return state === 'failed' ? s.failed : s.cancelled
    const found = findings.filter((finding) => finding.severity !== 'note').length
    if (action === 'check') return s.checked(done, found)
    if (action === 'advise') return s.advised(found)
    const sizes = changes.map((change) => `${change.index}: ${bytes(change.bytes_before)} → ${bytes(change.bytes_after)}`)
    return `${s.finished[action]} ${sizes.length <= CHANGES_SHOWN ? sizes.join(', ') : ''}`
  }
</script>

<div class={['job', { shown: job ?? running }]} data-testid="job">
  <div class="text">
    <p role="status">
      {#if job && isRunning}{s.running[job.action]}
      {:else if running}{s.elsewhere}
      {:else if job}{outcome(job)} {#if job.error}<span class="error" lang="en">{job.error}</span>{/if}{/if}
    </p>
    {#if job && isRunning}
      <p class="small dim num">{job.done}/{job.total} {job.progress ? step(job.progress) : ''}</p>
      <div class="progress" role="progressbar" aria-label={s.running[job.action]} aria-valuenow={job.done} aria-valuemax={job.total}><i style:width="{(job.done / Math.max(1, job.total)) * 100}%"></i></div>
    {:else if running}
      <p class="small dim num">{step(running)}</p>
    {/if}
  </div>
  {#if isRunning}<button class="button" onclick={oncancel}>{s.cancel}</button>{/if}
</div>

<style>
  .shown {
    position: sticky;
    top: 0;
    z-index: 1;
    display: flex;
    align-items: center;
    gap: var(--s16);
    margin-top: var(--s16);
    padding: var(--s12) var(--s16);
    border: 1px solid var(--line);
    border-radius: var(--r);
    background: var(--sheet);
  }

  .text {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .progress {
    margin-top: var(--s4);
  }

  .error {
    color: var(--bad);
  }
</style>
