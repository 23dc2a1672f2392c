<script lang="ts">
  import type { Bucket } from '../api/backups'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import { FormDraft, hasCredentials } from '../state/form-draft.svelte'
  import { w } from '../words'

  /** The address and the keys of a bucket. The server never returns them, so the form starts empty. */
  let { isBusy, onchoose }: { isBusy: boolean; onchoose: (bucket: Bucket) => Promise<boolean> } = $props()
  const s = w.settings.backup.bucket
  const draft = new FormDraft('backup-bucket', () => ({ url: '', accessKey: '', secretKey: '', endpoint: '', region: '' }), { isSecret: (field, value) => field.endsWith('Key') || hasCredentials(value) })
  const bucket = draft.values
  const PLAIN = { autocomplete: 'off', autocapitalize: 'off', spellcheck: false } as const

  async function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    if (await onchoose({ ...bucket })) draft.discard()
  }
</script>

<form {onsubmit} data-testid="backup-bucket">
  <p class="small dim">{s.about}</p>
  <label>{s.url}<input class="input" bind:value={bucket.url} placeholder="s3://my-bucket/lake" required {...PLAIN} /></label>
  <label>{s.accessKey}<input class="input" bind:value={bucket.accessKey} required {...PLAIN} /></label>
  <label>{s.secretKey}<input class="input" type="password" bind:value={bucket.secretKey} required autocomplete="off" /></label>
  <label>{s.endpoint}<input class="input" type="url" bind:value={bucket.endpoint} placeholder="https://s3.example.com" {...PLAIN} /></label>
  <label>{s.region}<input class="input" bind:value={bucket.region} placeholder="eu-central-1" {...PLAIN} /></label>
  <SaveStatus {draft} />
  <p><button class="button primary" aria-disabled={isBusy}>{isBusy ? s.testing : s.use}</button></p>
</form>

<style>
  form,
  label {
    display: grid;
    gap: var(--s8);
  }

  form {
    max-width: 400px;
    padding-block: var(--s8);
  }
</style>
