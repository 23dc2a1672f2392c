<script lang="ts">
  import { tick } from 'svelte'
  import { type BackupStatus, chooseBucket, chooseDisk, declinePlace, listDisks } from '../api/backups'
  import ConfirmDialog from '../parts/ConfirmDialog.svelte'
  import Section from '../settings/Section.svelte'
  import { FormDraft, hasCredentials } from '../state/form-draft.svelte'
  import { Polled } from '../state/polled.svelte'
  import { w } from '../words'
  import { bytes } from '../words/format'
  import { Attempt } from './attempt.svelte'
  import BucketForm from './BucketForm.svelte'
  import Failure from './Failure.svelte'
  import type { Guard } from './IdentityDialog.svelte'

  /** Where the nightly backups go. Disks are listed again and again, so that one appears when it is plugged in. */
  let { status, guard, onchange }: { status: BackupStatus; guard: Guard; onchange: (status: BackupStatus) => void } = $props()
  const s = w.settings.backup.place
  const attempt = new Attempt()
  const disks = new Polled(listDisks, 5000)
  let isChanging = $state(false)
  let isDeclining = $state(false)
  let changeButton = $state<HTMLElement>()

  const place = $derived(status.place?.location ?? '')
  const draft = new FormDraft('backup-bucket', () => ({ url: '', accessKey: '', secretKey: '', endpoint: '', region: '', place }), {
    context: ['place'],
    isSecret: (field, value) => field.endsWith('Key') || (field !== 'place' && hasCredentials(value)),
  })
  let isBucketOpen = $state(draft.isChanged)
  const isDecided = $derived(!!status.place || status.declined)
  const isChoosing = $derived(!isDecided || isChanging || (draft.isChanged && !status.place?.configured))

  $effect(() => (isChoosing ? disks.poll() : undefined))

  async function close() {
    draft.discard()
    isChanging = false
    await tick()
    changeButton?.focus()
  }

  /** The place may change while the user is asked for the password. */
  async function choose(request: (seen: string, current?: string) => Promise<BackupStatus>) {
    const seen = place
    if (await attempt.run(async () => onchange(await guard((current) => request(seen, current))))) await close()
  }

  async function saveBucket() {
    const send = async () => {
      const { url, accessKey, secretKey, endpoint, region } = draft.values
      onchange(await guard((current) => chooseBucket({ url, accessKey, secretKey, endpoint, region }, draft.seen.place, current)))
    }
    attempt.problem = ''
    if (await draft.save(send, (refusal) => (attempt.fail(refusal), ''))) await close()
  }
</script>

<Section title={s.title}>
  {#if isDecided}
    <div class="line" data-testid="backup-place">
      {#if status.place}<span><bdi>{status.place.location}</bdi> <span class="dim">{status.place.configured ? s.configured : ''}</span></span>
      {:else}<span>{s.none} <span class="dim">{s.noneText}</span></span>{/if}
      {#if !status.place?.configured}<button class="link" bind:this={changeButton} aria-expanded={isChoosing} onclick={() => (isChoosing ? close() : (isChanging = true))}>{isChoosing ? w.cancel : s.change}</button>{/if}
    </div>
  {/if}
  {#if isChoosing}
    <ul data-testid="backup-disks" aria-label={s.disks}>
      {#each disks.latest ?? [] as disk (disk.id)}
        <li class="line">
          <span><bdi>{disk.mount}</bdi> <span class="dim">{s.space(bytes(disk.freeBytes), bytes(disk.totalBytes))}{disk.writable ? '' : ` · ${s.readOnly}`}</span></span>
          <button class="button" disabled={!disk.writable} aria-label="{s.use}: {disk.mount}" onclick={() => choose((seen, current) => chooseDisk(disk.id, seen, current))}>{s.use}</button>
        </li>
      {:else}
        <li class="line dim">{#if disks.latest || disks.error}{disks.error || s.noDisks}{:else}{s.searching}{/if}</li>
      {/each}
    </ul>
    <details class="inset" bind:open={isBucketOpen}>
      <summary class="link">{s.bucket}</summary>
      <BucketForm {draft} onsave={saveBucket} />
    </details>
    <div class="inset"><Failure {attempt} /></div>
    {#if !status.declined}<p class="inset"><button class="link" onclick={() => (isDeclining = true)}>{s.decline}</button></p>{/if}
  {/if}
  {#if isDeclining}
    <ConfirmDialog bind:open={isDeclining} title={s.declineTitle} confirm={s.decline} onconfirm={() => choose(declinePlace)}>
      <p>{s.declineText} {status.place ? s.declineKeeps : ''}</p>
    </ConfirmDialog>
  {/if}
</Section>

<style>
  summary,
  p {
    padding-block: var(--s8);
  }
</style>
