<script lang="ts">
  import { type BackupStatus, type Job, startJob } from '../api/backups'
  import Section from '../settings/Section.svelte'
  import { w } from '../words'
  import { bytes, count, dateTime } from '../words/format'
  import { Attempt } from './attempt.svelte'
  import Failure from './Failure.svelte'

  /** What the last backup holds and lacks, when one was last verified, and the job that is running. */
  let { status, onchange }: { status: BackupStatus; onchange: (status: BackupStatus) => void } = $props()
  const s = w.settings.backup.last
  const attempt = new Attempt()
  const { last, verification, running } = $derived(status)

  /** The buttons stay enabled meanwhile, so that they keep the focus. */
  const start = (job: Job) => running || attempt.run(async () => onchange(await startJob(job)))
</script>

{#snippet progress(job: Job)}
  {#if running?.job === job}
    {const step = $derived(s.steps[job][running.step])}
    <div class="inset job" data-testid="backup-progress">
      <p class="small dim"><span role="status">{step}</span> {running.totalBytes ? s.share(bytes(running.bytes), bytes(running.totalBytes)) : running.bytes ? bytes(running.bytes) : ''}</p>
      {#if running.totalBytes}
        <div class="progress" role="progressbar" aria-label={step} aria-valuemin={0} aria-valuemax={running.totalBytes} aria-valuenow={running.bytes}><i style:width="{(100 * running.bytes) / running.totalBytes}%"></i></div>
      {/if}
    </div>
  {/if}
{/snippet}

<Section title={s.title}>
  <div class="line" data-testid="backup-last">
    {#if last}<span>{dateTime(last.made)} <span class="dim">{bytes(last.bytes)}, {last.encrypted ? s.encrypted : s.unencrypted}</span></span>
    {:else}<span>{s.none} <span class="dim">{status.nightly ? s.noneText : ''}</span></span>{/if}
    <button class="button" aria-disabled={!!running} onclick={() => start('backup')}>{s.backUp}</button>
  </div>
  {@render progress('backup')}
  <div class="inset">
    {#if !status.nightly}<p class="small dim">{s.nightlyOff}</p>{/if}
    {#if status.problem}<p class="wrong" lang="en">{status.problem}</p>{/if}
    {#if last}
      <p class="small dim"><bdi>{last.location}</bdi></p>
      <table class="facts" data-testid="backup-contents">
        <tbody>
          <tr><th>{s.records}</th><td>{s.allRecords(last.points)}</td></tr>
          <tr><th>{s.files}</th><td>{count(last.files)}</td></tr>
          <tr><th>{s.folderFiles}</th><td>{count(last.folderFiles)}</td></tr>
          {#if last.leftOutFiles}<tr><th>{s.leftOut}</th><td>{count(last.leftOutFiles)}</td></tr>{/if}
          <tr><th>{s.settings}</th><td>{last.settings ? s.included : s.notIncluded}</td></tr>
        </tbody>
      </table>
      {#if last.unlocatedImports}<p class="wrong">{s.unlocated(last.unlocatedImports)}</p>{/if}
      {#if last.missingFiles}
        <details data-testid="backup-missing">
          <summary class="wrong">{s.missing(last.missingFiles)}</summary>
          <p class="small">{s.missingText}</p>
          <ul class="small dim">
            {#each last.missing as path, i (i)}<li><bdi>{path}</bdi></li>{/each}
            {#if last.missingFiles > last.missing.length}<li>{s.more(last.missingFiles - last.missing.length)}</li>{/if}
          </ul>
        </details>
      {/if}
    {/if}
  </div>
  {#if last || verification}
    <div class="line" data-testid="backup-verification">
      {#if !verification}<span>{s.unverified} <span class="dim">{s.verifyText}</span></span>
      {:else if verification.problem}<span>{s.verifyFailed(dateTime(verification.time))} <span class="wrong" lang="en">{verification.problem}</span></span>
      {:else}<span>{s.verified(dateTime(verification.time))} <span class="dim">{s.verifiedText(verification.files)}</span></span>{/if}
      <button class="button" aria-disabled={!!running} onclick={() => start('verify')}>{s.verify}</button>
    </div>
    {@render progress('verify')}
  {/if}
  <div class="inset"><Failure {attempt} /></div>
</Section>

<style>
  .job {
    display: grid;
    gap: var(--s4);
    padding-block: var(--s8);
  }

  table {
    max-width: 480px;
    margin-block: var(--s8);
  }

  th {
    color: var(--dim);
  }

  details {
    padding-block: var(--s8);
  }

  summary {
    cursor: pointer;
  }
</style>
