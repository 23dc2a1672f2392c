<script lang="ts">
  import type { Bucket } from '../api/backups'
  import SaveStatus from '../parts/SaveStatus.svelte'
  import type { FormDraft } from '../state/form-draft.svelte'
  import { w } from '../words'

  /** The address and the keys of a bucket. The server never returns them, so the form starts empty. */
  let { draft, onsave }: { draft: FormDraft<Required<Bucket> & { place: string }>; onsave: () => void } = $props()
  const s = w.settings.backup.bucket
  const bucket = $derived(draft.values)
  const PLAIN = { autocomplete: 'off', autocapitalize: 'off', spellcheck: false } as const

  function onsubmit(e: SubmitEvent) {
    e.preventDefault()
    onsave()
  }
</script>

<form {onsubmit} data-testid="backup-bucket">
  <p class="small dim">{s.about}</p>
  <label>{s.url}<input class="input" bind:value={bucket.url} placeholder="s3://my-bucket/lake" required {...PLAIN} /></label>
  <label>{s.accessKey}<input class="input" bind:value={bucket.accessKey} required {...PLAIN} /></label>
  <label>{s.secretKey}<input class="input" type="password" bind:value={bucket.secretKey} required autocomplete="off" /></label>
  <label>{s.endpoint}<input class="input" type="url" bind:value={bucket.endpoint} placeholder="https://s3.example.com" {...PLAIN} /></label>
  <label>{s.region}<input class="input" bind:value={bucket.region} placeholder="eu-central-1" {...PLAIN} /></label>
  <SaveStatus {draft} describe={({ url, place }, isSaved) => (isSaved ? place : url)} onreplace={() => draft.isSaving || draft.leave()} />
  <p><button class="button primary" aria-disabled={draft.isSaving}>{draft.isSaving ? s.testing : s.use}</button></p>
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
